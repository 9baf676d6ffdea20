# upgrade.yml and rollback.yml import this playbook if you add -e cancel=yes.
- name: Cancel the change of version
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Read this host's state
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade state
      register: state
      changed_when: false

    - name: Decide on the next step
      ansible.builtin.command:
        cmd: /usr/local/sbin/pg-ha-upgrade plan {{ change }} cancel
        # Before 2.19, Ansible converts JSON text unless the last filter is string or to_json (STRING_TYPE_FILTERS).
        stdin: "{{ groups.postgresql | map('extract', hostvars, ['state', 'stdout']) | join('\n') | string }}"
      register: decided
      run_once: true
      changed_when: false
      failed_when: false

    - name: Stop if there is nothing to do
      ansible.builtin.fail:
        msg: "{{ decided.stderr }} {{ untouched }}"
      when: decided.rc != 0
      run_once: true

    - name: Remember the next step
      ansible.builtin.set_fact:
        plan: "{{ decided.stdout | from_json }}"


    - name: Say what happens next
      ansible.builtin.debug:
        msg: "{{ plan.message }}"
      run_once: true

    - name: Undo the finished steps
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade cancel
      changed_when: true

    # Start the leader before the replicas, because only the leader has the last commits.
    - name: Start the leader again
      ansible.builtin.shell: >-
        systemctl enable --now patroni.service &&
        curl --noproxy '*' --cacert /etc/pg-ha/tls/ca.crt -fsS -m 3 https://{{ here.address }}:8008/primary
      when: inventory_hostname == plan.leader
      register: back
      until: back.rc == 0
      retries: 300
      delay: 1
      changed_when: true

    - name: Start the other members
      ansible.builtin.command: systemctl enable --now patroni.service
      changed_when: true

    - name: Mark the change as cancelled
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end
      changed_when: true


    - name: Wait until the replicas are streaming
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      run_once: true
      changed_when: false

    - name: Report the result
      ansible.builtin.debug:
        msg: The {{ change }} is cancelled. The cluster is up and runs PostgreSQL {{ plan.version }}.
      run_once: true
