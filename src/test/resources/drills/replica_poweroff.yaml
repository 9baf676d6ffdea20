what: A replica loses power (the synchronous standby, if there is one).
runs: 1
steps:
  - { power-off: replica }
  - { hold: 30 }
  - { await: writes, within: 60 }
  - { power-on: replica }
  - { await: healthy, within: 180 }
expect: [no-loss, one-writable, address-on-leader]
