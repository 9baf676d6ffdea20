questions:
  - section: only
    after: availability
    id: pooler
    kind: demand
    text: A pooler?
    why: Sessions cost memory.
    options:
      - { id: "no", label: "No", meaning: None. }
      - { id: wanted, label: Wanted, meaning: One on each host. }
    default: "no"
    not-sure: { option: "no", because: It is less. }
settings:
  - setting: pooler
    values: ["off", "on"]
    default: "off"
    because: Nobody asked for one.
    sources: [manual]
rules:
  - id: wanted-pooler
    when: { pooler: [wanted] }
    then: { set: { pooler: "on" }, warn: { message: It is new. } }
    because: It was asked for.
    sources: [manual]
