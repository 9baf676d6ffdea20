- name: Apply changed files to HAProxy, one host at a time
  hosts: haproxy
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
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
