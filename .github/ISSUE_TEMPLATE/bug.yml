name: Bug
description: Something does not work as the documentation says
labels: [bug]
body:
  - type: textarea
    id: problem
    attributes:
      label: What happens, and what did you expect?
      description: Include a minimal example or test that reproduces the problem, and the log messages and stack traces.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      placeholder: library 0.1.0, Spring Boot 4.2.1, JDK 17
    validations:
      required: true
  - type: textarea
    id: start
    attributes:
      label: The log line that begins with "Distributed locks:"
      description: It names the store, its version and its topology. Your `distributed-lock.*` configuration also helps.
      render: text
