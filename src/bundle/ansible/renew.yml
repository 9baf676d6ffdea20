# Renews all certificates, one host at a time.
#   ansible-playbook renew.yml              needed only with your own CA. verify.yml warns 30 days before certificates expire
# To replace the CAs as well, take these three steps. Each step renews all certificates:
#   ansible-playbook renew.yml -e ca=new    hosts trust the old and new CAs. Now give every application the new secrets/ca.crt
#   ansible-playbook renew.yml -e ca=use    the new CAs sign the certificates. Applications without the new ca.crt can no longer connect
#   ansible-playbook renew.yml -e ca=drop   hosts no longer trust the old CAs
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: renew

- name: Check that every host has the files from this folder
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check files and folders
      ansible.builtin.command:
        argv: "{{ look_at_places }}"
      register: places
      changed_when: false
      failed_when: false

    - name: List pending changes
      ansible.builtin.command: ls -A /var/lib/pg-ha/pending
      register: pending
      changed_when: false

    # Until a host trusts a CA, it can't connect to hosts whose certificates are signed by that
    # CA.
    - name: All files are in place and applied
      ansible.builtin.assert:
        that: misplaced | length == 0 and pending.stdout == ""
        fail_msg: "An earlier change is not complete on this host. Run site.yml first. {{ (misplaced + pending.stdout_lines) | join(', ') }}"
        quiet: true

    - name: Read the clock on your machine
      ansible.builtin.command: date +%s
      delegate_to: localhost
      become: false
      run_once: true
      register: here_now
      changed_when: false

    - name: Read the clock on each host
      ansible.builtin.command: date +%s
      register: there_now
      changed_when: false

    # etcd uses a new certificate immediately, and the other members reject it if it isn't valid
    # yet.
    - name: No host's clock is behind
      ansible.builtin.assert:
        that: there_now.stdout | int >= here_now.stdout | int - 1
        fail_msg: "The clock on this host is {{ here_now.stdout | int - there_now.stdout | int }} s behind your machine, so new certificates would not be valid yet. Synchronise the clocks first."
        quiet: true

- name: Renew the certificates on your machine
  hosts: all
  gather_facts: false
  tasks:
    - name: Run prepare.sh
      ansible.builtin.command:
        cmd: sh prepare.sh {{ '--' ~ ca ~ '-ca' if ca is defined else '--renew' }}
        chdir: "{{ inventory_dir }}"
      delegate_to: localhost
      become: false
      run_once: true
      changed_when: true

- name: Install the certificates on the hosts
  ansible.builtin.import_playbook: site.yml

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      {{ 'The first site has' if topology.paired else 'All hosts have' }} new certificates.{{
      ' Also run site.yml in second/.' if topology.paired else '' }}{{
      ' Give every application the new secrets/ca.crt before you go on.' if ca | default('') == 'new' else '' }}
    pg_ha_next: >-
      {{ {'new': 'renew.yml -e ca=use', 'use': 'renew.yml -e ca=drop'}.get(ca | default(''), 'status.yml') }}
