@param String options
@param String state
    # Ansible ignores a misspelt variable, so the playbook would use its default. This task looks for names that people
    # use instead, and for names with nearly the same letters.
    - name: Check for misspelt variables
      ansible.builtin.fail:
        msg: "{{ unknown }}. Did you mean {{ item.key }}? ${state}"
      vars:
        unknown: >-
          There is no variable{% for name in hostvars[inventory_hostname] if name != item.key and (name | lower in item.value
          or name | lower | list | symmetric_difference(item.key | list) | length <= item.key | length // 3) %} {{ name }}{% endfor %}
      with_dict: {cancel: [abort, stop, undo]${options}}
      loop_control:
        label: "{{ item.key }}"
      when: unknown != 'There is no variable'
      run_once: true
