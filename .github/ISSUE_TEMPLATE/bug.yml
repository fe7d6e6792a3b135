name: Bug report
description: Something does not work as the manual says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Report a vulnerability privately, as SECURITY.md describes. Do not paste keys, RPC URLs with a token, or people's data.
  - type: dropdown
    id: system
    attributes:
      label: System
      options:
        - NVM governance
        - Rail DAOs
        - Parametric payouts
        - Quadratic funding
        - Staking and slashing
        - Installation, or something else
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Paste the commands or the code, with their output.
      render: shell
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: Name the version or commit of Nexus, the version of Node, your operating system and the chain.
    validations:
      required: true
