@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
@param String playbook
@template.upgrades.plan(playbook = playbook, target = "cancel")

    - name: Say what happens next
      ansible.builtin.debug:
        msg: "{{ plan.message }}"
      run_once: true

    - name: Undo the finished steps
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade cancel
      changed_when: true
    @if(cluster.addOns().backupHost())


@template.upgrades.repoint(version = "{{ plan.version }}")
    @endif


    # Start the leader before the replicas, because only the leader has the last commits.
    - name: Start the leader again
      ansible.builtin.shell: >-
        systemctl enable --now patroni.service &&
        ${cluster.view().curlToPatroni()} -fsS -m 3 ${cluster.urls().patroni("{{ here.address }}")}/primary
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
