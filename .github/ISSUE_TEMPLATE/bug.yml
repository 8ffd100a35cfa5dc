name: Bug report
description: A bug, a broken guarantee or a mistake in the documentation
body:
  - type: markdown
    attributes:
      value: Please report vulnerabilities privately, as described in SECURITY.md.
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: again
    attributes:
      label: How can we reproduce it?
      description: The commands and options of each node, or a `hostless simulate` seed with its options.
    validations:
      required: true
  - type: textarea
    id: said
    attributes:
      label: Logs and status
      description: If available, each node's output with `--log-level debug` and the output of `npx hostless status`.
      render: text
  - type: input
    id: versions
    attributes:
      label: Versions
      description: hostless, Node, operating system and browser
    validations:
      required: true
