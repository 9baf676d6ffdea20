@import dev.pghaadvisor.bundle.Snippet
@param dev.pghaadvisor.bundle.Cluster cluster
# Installs the cluster and starts it in order. A second run changes and restarts nothing. Clients can connect before a new
# replica has copied the leader; everything after that waits for the copy.
#   ansible-playbook site.yml            as root, or: ansible-playbook -u USER -b -K site.yml
# Changed files are applied to a running cluster one host at a time: first etcd, then the settings that all members share, then
# the replicas, and the leader last, after a switchover. Nothing is stopped or restarted unless the cluster is healthy.
#   ansible-playbook --check --diff --tags files site.yml     shows which files would change, and changes nothing
@for(String plays : cluster.each(Snippet.SITE))
${plays}

@endfor
@for(String plays : cluster.each(Snippet.SITE_SETTLED))
${plays}

@endfor
- name: Wait for the endpoint for applications
  hosts: postgresql[0]
  gather_facts: false
  tasks:
    - name: Connect to the endpoint
      ansible.builtin.wait_for:
        host: "{{ item }}"
        port: "{{ topology.endpoints.write.port }}"
        timeout: 60
      loop: "{{ topology.endpoints.write.hosts | default([topology.endpoints.write.host]) }}"
