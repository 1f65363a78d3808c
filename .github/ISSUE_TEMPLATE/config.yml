blank_issues_enabled: true
contact_links:
  - name: Vulnerability
    url: https://github.com/distributed-lock/lock-spring-boot-starter/security/advisories/new
    about: Please report it privately.
  - name: Troubleshooting
    url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md
    about: Common symptoms and questions, with their remedies.
