@param String name
@param String verb
@param String when
@param String register = "step"
    - name: ${name}
      ansible.builtin.command:
        argv: [python3, "-", ${verb}, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: ${register}
      changed_when: ${register}.stdout != ""
      when: ${when}
