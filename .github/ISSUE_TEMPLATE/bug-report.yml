name: Bug report
description: Report lost data, a wrong value, an exception or a wrong statement in the manual.
body:
  - type: markdown
    attributes:
      value: Report a vulnerability in private, as SECURITY.md says. Remove secrets and personal data from what you paste here.
  - type: textarea
    id: outcome
    attributes:
      label: What did you expect, and what happened?
      description: Say first whether data was lost, or whether replicas stay different.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: Name the modules of crdt4j with their versions, also those of older peers, and the JDK and the operating system.
    validations:
      required: true
  - type: textarea
    id: setup
    attributes:
      label: Setup
      description: Which types do you use, and how are the replicas stored and connected? Which settings differ from the defaults? Was there a restart, a restore, a partition or an upgrade?
    validations:
      required: true
  - type: textarea
    id: program
    attributes:
      label: Program or steps
      description: A small program that shows the fault helps most. For a failed test, give its name and the seed that it printed.
      render: java
  - type: textarea
    id: log
    attributes:
      label: Log
      description: Paste the warnings of each replica, and the whole stack trace.
      render: text
