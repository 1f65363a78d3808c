# The site, which .ci/site builds. The versions of MkDocs and its theme are in .ci/servers.
site_name: Distributed Lock for Spring Boot
site_url: !ENV SITE_URL
site_dir: target/site
strict: true
validation: { omitted_files: warn, absolute_links: warn, unrecognized_links: warn, anchors: warn }
hooks: [.ci/mkdocs/first_page.py, .ci/mkdocs/github_markdown.py, .ci/mkdocs/pages.py]
markdown_extensions:
  - toc: { permalink: true }

extra_css: [site.css]
theme:
  name: material
  custom_dir: .ci/mkdocs/theme
  # The theme's fonts would be loaded from Google.
  font: false
  icon: { logo: material/lock }
  features: [content.code.copy, navigation.footer]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: { icon: material/weather-night, name: Switch to dark mode }
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: { icon: material/weather-sunny, name: Switch to light mode }

plugins:
  - search:
      # Splits code at its punctuation, too. The plugin separates Chinese words with U+200B.
      separator: '(?:[\s\u200b\-.,:;!?=@#$/()\[\]{}"、。，：；！？（）“”]|&[lg]t;|&quot;)+'
      # This applies to the pages. .ci/mkdocs/search.js stems the query, and gives stop words a low weight.
      pipeline: [stemmer]
      # With the default of 1000, one word in a heading outweighs all matches in the text.
      fields: { title: { boost: 4 } }

extra:
  # Not repo_url, with which each visitor's browser would call the GitHub API.
  repository: &repository https://github.com/distributed-lock/lock-spring-boot-starter
  social:
    - { icon: fontawesome/brands/github, link: *repository, name: Source code }
  # The last matching pattern applies.
  search:
    getting-started/*: { boost: 2 }
    guides/*: { boost: 2 }
    production/*: { boost: 2 }
    reference/properties.md: { boost: 2 }
    internals/*: { boost: 0.2 }
    internals/decisions/*: { exclude: true }
    "*.zh-CN.md": { boost: 0.1 }
    getting-started/*.zh-CN.md: { boost: 0.2 }
    guides/*.zh-CN.md: { boost: 0.2 }
    api.md: { exclude: true }

not_in_nav: internals/decisions/
nav:
  - README.md
  - Get started:
      - getting-started/quickstart.md
      - getting-started/redis.md
      - getting-started/jdbc.md
      - getting-started/concepts.md
  - Guides:
      - guides/annotation.md
      - guides/jobs.md
      - guides/in-code.md
      - guides/transactions.md
      - guides/busy-locks.md
      - guides/idempotency.md
      - guides/listeners.md
      - guides/asynchronous.md
      - guides/leader.md
      - guides/fencing.md
      - guides/other-libraries.md
      - guides/testing.md
  - Recipes:
      - recipes/README.md
      - recipes/stock.md
      - recipes/payment-once.md
      - recipes/quotas.md
      - recipes/long-jobs.md
      - recipes/deployment-gate.md
      - recipes/other-apis.md
      - recipes/when-not-to-lock.md
  - Production:
      - production/troubleshooting.md
      - production/monitoring.md
      - production/alerts.md
      - production/live-page.md
      - production/shutdown.md
      - production/sizing.md
      - production/changing-stores.md
  - Migration:
      - migration/README.md
      - migration/shedlock.md
      - migration/own-aspect.md
      - migration/lock4j.md
      - migration/spring-integration.md
      - migration/comparison.md
  - Reference:
      - reference/properties.md
      - reference/annotation.md
      - reference/jobs.md
      - reference/leader.md
      - reference/transactions.md
      - reference/idempotency.md
      - reference/asynchronous.md
      - reference/exceptions.md
      - reference/observability.md
      - reference/faults.md
      - reference/compatibility.md
      - reference/performance.md
      - reference/testing.md
      - reference/waiting.md
      - Stores:
          - reference/stores/README.md
          - reference/stores/redis.md
          - reference/stores/redis-connections.md
          - reference/stores/redis-recovery.md
          - reference/stores/jdbc.md
          - reference/stores/jdbc-connections.md
          - reference/stores/mongodb.md
          - reference/stores/kubernetes.md
          - reference/stores/zookeeper.md
          - reference/stores/etcd.md
          - reference/stores/consul.md
          - reference/stores/cassandra.md
          - reference/stores/kafka.md
          - reference/stores/rabbitmq.md
          - reference/stores/redlock.md
          - reference/stores/raft.md
          - reference/stores/in-memory.md
          - reference/stores/records.md
      - api.md
  - Internals:
      - internals/design.md
      - internals/engine.md
      - internals/holders.md
      - internals/recovery.md
      - internals/writing-a-store.md
      - internals/model/README.md
  - 中文:
      - README.zh-CN.md
      - getting-started/quickstart.zh-CN.md
      - getting-started/redis.zh-CN.md
      - getting-started/jdbc.zh-CN.md
      - guides/annotation.zh-CN.md
      - guides/jobs.zh-CN.md
      - guides/busy-locks.zh-CN.md
      - migration/README.zh-CN.md
      - migration/shedlock.zh-CN.md
      - migration/own-aspect.zh-CN.md
      - migration/lock4j.zh-CN.md
      - migration/spring-integration.zh-CN.md
      - reference/annotation.zh-CN.md
      - reference/stores/README.zh-CN.md
