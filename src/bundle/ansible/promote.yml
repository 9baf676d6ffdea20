# Chooses the site that accepts writes. The sites are named first and second. See STANDBY.md.
#   ansible-playbook promote.yml                                shows both sites
#   ansible-playbook promote.yml -e to=second                   a planned switch, which loses nothing
#   ansible-playbook promote.yml -e to=second -e fenced=yes     a takeover, once the first site is off or cut off
#   ansible-playbook promote.yml -e to=second -e rejoin=rewind  lets the lost site follow again. Or: rejoin=copy
#   ansible-playbook promote.yml -e cancel=yes                  undoes a switch that stopped halfway
# The playbook only says what it would do until you add -e really=yes. After an interruption, run the same command again.
- name: Include the second site
  ansible.builtin.import_playbook: plays/both-sites.yml

- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: >-
      {{ 'takeover' if fenced | default('no') | string | lower not in ['no', 'false', 'off', '0']
      else 'look' if to is not defined else 'rejoin' if rejoin | default('') else 'promote' }}

- name: Look at both sites
  hosts: postgresql
  gather_facts: false
  tasks:
    - name: Describe each host
      ansible.builtin.command: /usr/local/sbin/pg-ha-site survey
      register: survey
      changed_when: false
      failed_when: false
      check_mode: false
      ignore_unreachable: true

    - name: Note the hosts that answer
      ansible.builtin.group_by:
        key: "{{ 'answering' if survey.rc | default(1) == 0 else 'silent' }}"
      changed_when: false

- name: Check that a host answers
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Stop if none does
      ansible.builtin.fail:
        msg: No database host answers. Check SSH, and run site.yml on new hosts. Nothing was changed.
      when: groups.answering | length == 0

- name: Choose the leading site
  hosts: answering
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check for misspelt variables
      ansible.builtin.import_tasks: tasks/misspelt.yml
      vars:
        pg_ha_own_options: {to: [site, target, promote], fenced: [force, fence, disaster], rejoin: [failback, rebuild]}
        pg_ha_state: Nothing was changed.

    - name: Plan the change
      ansible.builtin.command:
        cmd: /usr/local/sbin/pg-ha-site plan
        # Before 2.19, Ansible converts JSON text unless the last filter is string or to_json (STRING_TYPE_FILTERS).
        stdin: "{{ request | to_json }}"
      vars:
        request:
          to: "{{ to | default('') }}"
          fenced: "{{ fenced | default('no') }}"
          rejoin: "{{ rejoin | default('') }}"
          cancel: "{{ cancel | default('no') }}"
          really: "{{ really | default('no') }}"
          partial: "{{ ansible_check_mode or ansible_limit is defined }}"
          hosts: "{{ groups.postgresql }}"
          second: "{{ groups.second_site }}"
          surveys: "{{ groups.answering | map('extract', hostvars, ['survey', 'stdout']) | map('from_json') | list }}"
      register: planned
      run_once: true
      changed_when: false
      failed_when: false
      check_mode: false

    - name: Stop if the change isn't safe or isn't confirmed
      ansible.builtin.fail:
        msg: "{{ planned.stderr }}"
      when: planned.rc != 0
      run_once: true

    - name: Keep the plan
      ansible.builtin.set_fact:
        plan: "{{ planned.stdout | from_json }}"

    - name: Protect unlogged tables
      ansible.builtin.import_tasks: tasks/unlogged.yml
      when: plan.step == 'switch' and inventory_hostname == plan.worker

    - name: Say what happens next
      ansible.builtin.debug:
        msg: "{{ plan.lines }}"
      run_once: true

    - name: Tell other playbooks about this operation
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: promote
        pg_ha_command: >-
          promote.yml -e to={{ to }} -e really=yes
      when: plan.step == 'switch'

    - name: Tell other playbooks about this operation
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: rejoin
        pg_ha_command: >-
          promote.yml -e to={{ to }} -e rejoin={{ rejoin }} -e really=yes
      when: plan.step in ['rewind', 'copy'] and inventory_hostname in plan.stop

    - name: Allow this one rewind
      ansible.builtin.command: /usr/local/sbin/pg-ha-site allow-rewind
      changed_when: true
      when: plan.step == 'rewind' and inventory_hostname == plan.worker

    - name: Stop the other site's members
      ansible.builtin.command: /usr/local/sbin/pg-ha-site stop
      changed_when: true
      when: inventory_hostname in plan.stop

    - name: Put their data aside
      ansible.builtin.command: /usr/local/sbin/pg-ha-site clear
      register: cleared
      changed_when: cleared.stdout != ""
      when: plan.step == 'copy' and inventory_hostname in plan.stop

    - name: Say where that data is
      ansible.builtin.debug:
        msg: "{{ cleared.stdout }}"
      when: cleared is changed

    - name: Start the members that keep their data
      ansible.builtin.command: systemctl enable --now patroni.service
      changed_when: true
      when: plan.step == 'rewind' and inventory_hostname in plan.start

    - name: Make the change
      ansible.builtin.include_tasks: tasks/site-step.yml
      vars:
        site_step: "{{ plan.step }}"
      when: inventory_hostname == plan.worker

    - name: Start the other members, which clone the copy
      ansible.builtin.command: systemctl enable --now patroni.service
      changed_when: true
      when: plan.step == 'copy' and inventory_hostname in plan.start

    - name: Wait while the member advances
      ansible.builtin.import_tasks: tasks/catch-up.yml
      when: inventory_hostname in plan.start

    - name: Wait until the sites are healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      changed_when: false
      when: inventory_hostname in plan.settle

    - name: Mark the copy as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-site copied
      changed_when: false
      when: plan.step == 'copy' and inventory_hostname in plan.start

    - name: Let other playbooks run again
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: rejoin
      when: plan.step in ['rewind', 'copy', 'switch', 'take-over']

- name: Back up the leading site
  hosts: "{{ 'pgbackrest' if groups.get('pgbackrest') else 'answering' }}"
  gather_facts: false
  tasks:
    # That site's repository lacks the WAL from the time when the other site led.
    - name: Take a full backup
      ansible.builtin.import_tasks: tasks/back-up.yml
      when: topology.backups and hostvars[groups.answering[0]].plan.backup in served
      vars:
        backup_command: promoted
        served: "{{ ['first', 'second'] if topology.shared_backup_host else ['second' if 'second_site' in group_names else 'first'] }}"

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      {{ 'The switch is cancelled.' if cancel | default(false) | bool else ('The ' ~ to ~ ' site leads.') if to is defined
      else 'The state of both sites is shown above.' }}
    pg_ha_next: >-
      status.yml{{ ', in the folder second/' if to | default('') == 'second' else '' }}
