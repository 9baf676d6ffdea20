# Tests a failover while two writers insert rows, and compares the outage with the forecast.
#   ansible-playbook drill.yml                                    a planned switchover: another member becomes the leader
#   ansible-playbook drill.yml -e drill=poweroff -e really=yes    a failure: the leader's host is reset without a shutdown
# In both cases, application connections drop once and writes pause. The table at the end shows how long the
# pause lasted.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: drill

- name: Refuse to run on a standby
  ansible.builtin.import_playbook: plays/leading-site.yml

- name: Check whether the cluster is ready
  hosts: postgresql[0]
  any_errors_fatal: true
  gather_facts: false
  vars: &drill
    drill: switchover
    really: "no"
    # Seconds to wait for the failed host to come back.
    back_within: 600
  tasks:
    - name: Check the drill name
      ansible.builtin.assert:
        that: drill in ['switchover', 'poweroff']
        fail_msg: Use -e drill=switchover or -e drill=poweroff.
        quiet: true

    - name: Stop unless the cluster is healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster healthy
      changed_when: false

    - name: Stop unless every etcd member is healthy
      ansible.builtin.command: "{{ topology.etcd.command }} --command-timeout=2s --endpoints={{ topology.etcd.url }} endpoint health --cluster"
      delegate_to: "{{ groups.etcd | first | default(inventory_hostname) }}"
      changed_when: false
      when: not topology.etcd.existing

    - name: Get the member list from Patroni
      ansible.builtin.uri:
        url: "{{ here.patroni_url }}/cluster"
        use_proxy: false
        ca_path: "{{ topology.authority or omit }}"
        return_content: true
      register: before

    - name: Find the next leader
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster candidate
      register: next
      changed_when: false

    - name: Record the current leader and its successor
      ansible.builtin.set_fact:
        leader: "{{ (before.json.members | selectattr('role', 'equalto', 'leader') | first).name }}"
        candidate: "{{ next.stdout }}"

    - name: Stop unless you have confirmed the host reset
      ansible.builtin.assert:
        that: drill != 'poweroff' or really | bool
        fail_msg: >-
          This would reset {{ leader }} ({{ hostvars[leader].here.address }}), the current leader, without
          a shutdown. Everything on that host stops immediately, and the host reboots. To continue, add -e really=yes.
        quiet: true

    - name: Protect unlogged tables
      ansible.builtin.import_tasks: tasks/unlogged.yml
      delegate_to: "{{ leader }}"

    # After a recent change of leader, commits might only start to wait for the replica once its checkpoint has finished.
    - name: Write a checkpoint on the leader
      ansible.builtin.command: runuser -u postgres -- psql -p 5432 -Xqc CHECKPOINT
      args:
        chdir: /
      delegate_to: "{{ leader }}"
      changed_when: false
      when:
        - topology.replication.synchronous and not topology.replication.strict
        - drill == 'poweroff'

    # PostgreSQL should keep running on the writers' host, and the writes should reach the next leader over the
    # network.
    - name: Choose a writer host that is neither the leader nor its likely successor
      ansible.builtin.set_fact:
        writer: "{{ (before.json.members | rejectattr('name', 'in', [leader, candidate]) | sort(attribute='role') | first).name }}"
      when: groups.postgresql | length > 2

    # There is no third host. Once the writers' host becomes the leader, the measurement no longer includes the
    # network.
    - name: Choose the next leader as the host for the writers
      ansible.builtin.set_fact:
        writer: "{{ candidate }}"
      when: groups.postgresql | length <= 2

- name: Run the drill and measure the outage
  hosts: postgresql
  gather_facts: false
  vars:
    <<: *drill
    leader: "{{ hostvars[groups.postgresql[0]].leader }}"
    candidate: "{{ hostvars[groups.postgresql[0]].candidate }}"
    # Expected write outage, in seconds.
    forecast: "{{ topology.drill.forecasts[drill] }}"
    # This timeout is long enough to distinguish a slow failover from a failed one.
    replaced_within: "{{ (2 * forecast.worst) | int + 30 }}"
    writes_for: "{{ 180 if drill == 'switchover' else replaced_within | int + back_within | int + 180 }}"
  tasks:
    - name: Skip the other hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname != hostvars[groups.postgresql[0]].writer | default('')

    - name: Create a folder for the writers
      ansible.builtin.tempfile:
        state: directory
        prefix: pg-ha-drill-
      register: folder
      changed_when: false

    - name: Run the drill while the writers insert rows
      block:
        - name: Copy the writer script
          ansible.builtin.copy:
            src: writer.py
            dest: "{{ folder.path }}/writer.py"
            mode: "0600"
          changed_when: false

        # The writers read the password from an existing file, so it never appears on a command line or in the
        # environment.
        - name: Start the writers
          ansible.builtin.command:
            argv: [/usr/bin/python3, "{{ folder.path }}/writer.py", --password-file, /etc/patroni/application_password,
                   --while, "{{ folder.path }}/writing", "{{ writes_for }}"]
          environment:
            PGHOST: "{{ topology.endpoints.write.hosts | default([topology.endpoints.write.host]) | join(',') }}"
            PGPORT: "{{ topology.endpoints.write.port }}"
            PGDATABASE: "{{ topology.database }}"
            PGUSER: "{{ topology.application_user }}"
            PGOPTIONS: "{{ '' if 'pgbouncer' in here.roles else '-c statement_timeout=3000' }}"
            PGSSLMODE: "{{ 'verify-full' if topology.tls else 'prefer' }}"
            PGSSLROOTCERT: "{{ topology.authority }}"
          async: "{{ writes_for | int + 60 }}"
          poll: 0
          register: writers
          changed_when: false

        - name: Wait until both writers have inserted a row
          ansible.builtin.wait_for:
            path: "{{ folder.path }}/writing"
            timeout: 30

        - name: Let the writers run for a moment
          ansible.builtin.wait_for:
            timeout: 3

        # The forecast is for clients that reconnect, so the drill doesn't hold pooled clients.
        - name: Switch over
          ansible.builtin.command: /usr/local/sbin/pg-ha-switchover plain {{ candidate }}
          delegate_to: "{{ leader }}"
          changed_when: true
          when: drill == 'switchover'

        - name: Record when PostgreSQL was started on the leader
          ansible.builtin.uri:
            url: "{{ hostvars[leader].here.patroni_url }}/patroni"
            use_proxy: false
            ca_path: "{{ topology.authority or omit }}"
          register: ran
          when: drill == 'poweroff'

        # The reset is delayed by two seconds, so that this ssh connection can close cleanly.
        - name: Reset the leader's host
          ansible.builtin.command: >-
            systemd-run --quiet --unit=pg-ha-drill --on-active=2 --timer-property=AccuracySec=100ms
            systemctl reboot --force --force
          delegate_to: "{{ leader }}"
          changed_when: true
          ignore_unreachable: true
          when: drill == 'poweroff'

        - name: Wait until another member is the leader
          ansible.builtin.uri:
            url: "{{ here.patroni_url }}/cluster"
            use_proxy: false
            ca_path: "{{ topology.authority or omit }}"
            timeout: 5
          register: seen
          until: >-
            seen.status == 200 and seen.json.members | selectattr('role', 'equalto', 'leader')
            | selectattr('state', 'equalto', 'running') | rejectattr('name', 'equalto', leader) | list | length == 1
          retries: "{{ (replaced_within | int / 3) | int }}"
          delay: 3
          ignore_errors: true

        - name: Wait until the old leader is back as a replica
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster healthy
          register: healthy
          until: healthy.rc == 0
          retries: "{{ ((60 if drill == 'switchover' else back_within | int) / 3) | int }}"
          delay: 3
          changed_when: false
          ignore_errors: true

        - name: Wait until every etcd member is healthy
          ansible.builtin.command: "{{ topology.etcd.command }} --command-timeout=2s --endpoints={{ topology.etcd.url }} endpoint health --cluster"
          delegate_to: "{{ (groups.etcd | difference([leader])) | first | default(inventory_hostname) }}"
          when: groups.etcd | length > 0
          register: quorum
          until: quorum.rc == 0
          retries: 20
          delay: 3
          changed_when: false
          ignore_errors: true
      always:
        - name: Stop the writers
          ansible.builtin.file:
            path: "{{ folder.path }}/writing"
            state: absent
          changed_when: false

        - name: Collect the results from the writers
          ansible.builtin.async_status:
            jid: "{{ writers.ansible_job_id }}"
          register: measured
          until: measured is finished
          retries: "{{ writes_for | int }}"
          delay: 1
          changed_when: false
          failed_when: false
          when: writers.ansible_job_id is defined

        - name: Remove the results from the host
          ansible.builtin.async_status:
            jid: "{{ writers.ansible_job_id }}"
            mode: cleanup
          changed_when: false
          when: writers.ansible_job_id is defined

        - name: Remove the folder
          ansible.builtin.file:
            path: "{{ folder.path }}"
            state: absent
          changed_when: false

        - name: Check that the writers returned results
          ansible.builtin.assert:
            that: measured.stdout | default('') is search('"writers"')
            fail_msg: "The writers exited early: {{ measured.stderr | default(measured.msg | default('they did not start')) }}"
            quiet: true

    - name: Get the member list from Patroni again
      ansible.builtin.uri:
        url: "{{ here.patroni_url }}/cluster"
        use_proxy: false
        ca_path: "{{ topology.authority or omit }}"
      register: after

    - name: Check whether PostgreSQL was restarted on the old leader
      ansible.builtin.uri:
        url: "{{ hostvars[leader].here.patroni_url }}/patroni"
        use_proxy: false
        ca_path: "{{ topology.authority or omit }}"
        timeout: 5
        status_code: [200, 503]
      register: runs
      ignore_errors: true
      when: drill == 'poweroff' and seen is failed

    - name: Combine the results
      ansible.builtin.set_fact:
        result: "{{ measured.stdout | from_json }}"
        leads: "{{ after.json.members | selectattr('role', 'equalto', 'leader') | map(attribute='name') | join(' and ') }}"
        # If the host is back before its lock expires, it remains the leader and no failover occurs.
        quick: >-
          {{ seen is failed and runs is not skipped and runs is not failed
             and runs.json.postmaster_start_time | default('') != ran.json.postmaster_start_time | default('') }}

    - name: Show the results
      ansible.builtin.debug:
        msg: "{{ lines | select | list }}"
      vars:
        each: "{{ result.writers.connections }}"
        one: "{{ result.writers.session }}"
        longest: "{{ [each.outageSeconds, one.outageSeconds] | max }}"
        row: "%-27s %5s %9s %6s %16s %12s"
        errors: "Other errors, %s: %s."
        lines:
          - "{{ 'A switchover' if drill == 'switchover' else 'A reset of ' ~ leader }}: {{
              (leads ~ ' is the leader again') if leads == leader else ((leads or 'no member') ~ ' took over from ' ~ leader) }}."
          - "{{ inventory_hostname }} wrote to {{ topology.endpoints.write.hosts | default([topology.endpoints.write.host])
              | join(', ') }}, port {{ topology.endpoints.write.port }}{{ topology.drill.note }}."
          - "{{ '%-27s %15s %24s' | format('', 'forecast', 'measured') }}"
          - "{{ row | format('', 'best', 'expected', 'worst', 'new connections', 'one session') }}"
          - "{{ row | format('seconds without a write', forecast.best, forecast.expected, forecast.worst,
              each.outageSeconds, one.outageSeconds) }}"
          - "{{ row | format('longest attempt, seconds', '', '', '', each.longestHangSeconds, one.longestHangSeconds) }}"
          - "{{ row | format('read-only errors', '', '', '', each.readOnlyErrors, one.readOnlyErrors) }}"
          - "{{ row | format('other errors', '', '', '', each.errors.values() | sum, one.errors.values() | sum) }}"
          - "{{ row | format('committed transactions', '', '', '', each.acknowledged, one.acknowledged) }}"
          - "{{ row | format('of which lost', '', '', '',
              'unknown' if each.lost is none else each.lost, 'unknown' if one.lost is none else one.lost) }}"
          - "The longest outage is {{ 'outside the forecast: longer than its worst case' if longest | float > forecast.worst
              else 'outside the forecast: shorter than its best case' if longest | float < forecast.best
              else 'within the forecast' }}."
          - "{{ errors | format('new connections', each.errors | dictsort | map('join', ' ') | join(', ')) if each.errors else '' }}"
          - "{{ errors | format('one session', one.errors | dictsort | map('join', ' ') | join(', ')) if one.errors else '' }}"
          - "{{ promise }}"
          - "{{ (leader ~ ' was back before its lock expired, so no other member took over. This was not a failover.') if quick | bool else '' }}"
          - "{{ ('The table ' ~ result.tableLeft ~ ' could not be dropped.') if result.tableLeft else '' }}"
        promise: >-
          {% if topology.drill.unsafe_settings %}With your value for {{ topology.drill.unsafe_settings | join(', ') }}, a failure
          can lose committed transactions.{% elif topology.replication.strict or drill == 'switchover'
          %}Guarantee: no committed transaction is lost.{% elif topology.replication.synchronous
          %}Guarantee: no committed transaction is lost. That applies to this drill. Without strict mode, a failover can
          lose commits after another failure or a change of leader.{% else
          %}Without synchronous replication, a failover can lose committed transactions. Maximum loss:
          {{ topology.drill.loss_mb }} MB of WAL, which is {{ topology.drill.loss_seconds }} s at peak load.{% endif %}

    - name: Check that all guarantees were met
      ansible.builtin.assert:
        that: item.holds
        fail_msg: "{{ item.otherwise }}"
        quiet: true
      loop:
        - promise: "{{ (leader ~ ' was back in time') if quick | bool else 'another member is the leader' }}"
          holds: "{{ leads != leader or quick | bool }}"
          otherwise: "{{ leader }} is still the leader. No other member took over within {{ replaced_within }} s."
        - promise: "{{ 'no manual failover was needed' if drill == 'poweroff' else 'the chosen member is the leader' }}"
          holds: "{{ drill == 'poweroff' or leads == candidate }}"
          otherwise: "{{ candidate }} should be the leader, but {{ leads or 'no member' }} is."
        - promise: the cluster is healthy again
          holds: "{{ healthy is not failed }}"
          otherwise: >-
            The cluster has not recovered: {{ healthy.stderr | default('') }}.{{ (' ' ~ leader ~ ' had ' ~ back_within
            ~ ' s to come back. If the host is off, power it on, then run verify.yml.') if drill == 'poweroff' else ''
            }}
        - promise: every etcd member is healthy
          holds: "{{ quorum is not failed }}"
          otherwise: "At least one etcd member is unhealthy: {{ quorum.stderr | default('') }}"
        - promise: both writers can write again
          holds: "{{ result.writers.connections.writing and result.writers.session.writing }}"
          otherwise: The writers could not resume writing.
        - promise: the written rows could be read back
          holds: "{{ result.lost is not none }}"
          otherwise: "The written rows could not be read back: {{ measured.stderr }}"
        - promise: "committed transactions lost: {{ 'unknown' if result.lost is none else result.lost }}"
          holds: "{{ result.lost | default(0, true) == 0 or (drill == 'poweroff' and not topology.drill.lossless) }}"
          otherwise: "{{ result.lost }} committed transactions were lost."
      loop_control:
        label: "{{ item.promise if item.holds else item.otherwise }}"

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: The drill met every guarantee. The table above shows the outage.
