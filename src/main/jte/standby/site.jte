@param dev.pghaadvisor.bundle.Cluster cluster
@if(cluster.paired())
- name: Copy the other site if that leads and this one has no data
  hosts: postgresql[0]
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Copy the data, and reserve WAL on the other site
      ansible.builtin.include_tasks: ../tasks/site-step.yml
      vars:
        site_step: "{{ 'attach' if groups.postgresql | map('extract', hostvars, ['born', 'stat', 'exists']) | select | list else 'found' }}"
      when: not ansible_check_mode
@endif
