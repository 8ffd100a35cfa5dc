name: Feature request
description: A new game, transport, option or guarantee
body:
  - type: textarea
    id: want
    attributes:
      label: What do you want to do that you cannot do now?
    validations:
      required: true
  - type: textarea
    id: how
    attributes:
      label: How might it be done?
      description: Optional. docs/architecture/how-to-add.md explains where new code goes.
