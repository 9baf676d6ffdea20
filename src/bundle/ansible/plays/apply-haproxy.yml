- name: Apply changed files to HAProxy, one host at a time
  hosts: haproxy:!pg_ha_unchanged
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    # The unit hands over the known servers' states, but a replica that these files add counts as healthy until its first check.
    # While SYN packets are dropped, new clients wait, and retry after a second. The ports in the sets expire by themselves.
    - name: Reload HAProxy while new connections to the write ports wait
      ansible.builtin.shell:
        executable: /bin/bash
        removes: /var/lib/pg-ha/pending/reload:haproxy.service
        cmd: |
          set -euo pipefail
          page() { curl --noproxy '*' -fs -m 1 "http://127.0.0.1:7000/$1"; }
          started() { page 'metrics?scope=global' | grep '^haproxy_process_start_time_seconds'; }
          old=$(started) || exit 0
          [ ! -e /var/lib/pg-ha/pending/daemon-reload ] || systemctl daemon-reload
          trap 'nft delete table inet pg_ha_hold' EXIT
          nft -f - <<'RULES'
          table inet pg_ha_hold
          delete table inet pg_ha_hold
          table inet pg_ha_hold {
            set ports { type inet_service; timeout 4s; elements = { 5000, 6000 } }
          {% if topology.former_design is defined %}
            set vip_ports { type inet_service; timeout 4s; elements = { 5432, 6432 } }
          {% endif %}
            chain input {
              type filter hook input priority filter; policy accept;
              tcp flags syn / syn,ack tcp dport @ports drop
          {% if topology.former_design is defined %}
              ip daddr {{ topology.endpoints.write.host }} tcp flags syn / syn,ack tcp dport @vip_ports drop
          {% endif %}
            }
          }
          RULES
          systemctl reload haproxy.service
          while [ "$SECONDS" -lt 10 ]; do
            if new=$(started) && [ "$new" != "$old" ] && checks=$(page ';csv') && ! grep -qE '^(postgresql_write|pooler_checks),.*INI,' <<<"$checks"; then
              rm /var/lib/pg-ha/pending/reload:haproxy.service
              echo "reloaded haproxy.service"
              break
            fi
            sleep 0.05
          done
      register: reload
      changed_when: "'reloaded' in reload.stdout | default('')"

    - name: Apply the changes
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve haproxy.service
      register: serve
      changed_when: serve.stdout != ""

    - name: Wait until HAProxy responds
      ansible.builtin.uri:
        url: http://127.0.0.1:7000/alive
        use_proxy: false
      register: answer
      until: answer.status == 200
      retries: 15
      delay: 1
