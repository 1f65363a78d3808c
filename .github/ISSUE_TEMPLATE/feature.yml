name: Feature
description: Something is missing
labels: [enhancement]
body:
  - type: textarea
    id: problem
    attributes:
      label: What do you want to do?
      description: Describe the use case, not the solution. Who competes for what, and what goes wrong today?
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: What would the code or the configuration look like?
      render: java
  - type: input
    id: store
    attributes:
      label: Store
      description: The store that you use, if it is relevant.
      placeholder: Redis 7, PostgreSQL 17
  - type: textarea
    id: today
    attributes:
      label: What is your current workaround?
