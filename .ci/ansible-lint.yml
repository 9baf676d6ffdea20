profile: safety
offline: true
kinds:
  - playbook: "**/tasks/cancel.yml"
  - tasks: "**/tasks/*.yml"
  - playbook: "**/*.yml"
skip_list:
  # The playbooks use Ansible's default strategy, for which run_once is reliable.
  - run-once
  # The systemctl and curl commands are the same ones that the guides tell administrators to run.
  - command-instead-of-module
  # Messages stay on one line, so that you can search for them.
  - yaml[line-length]
