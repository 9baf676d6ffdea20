@param String name
@param String result
    - name: ${name}
      ansible.builtin.fail:
        msg: "{{ ${result}.stderr_lines | join(' ') }} Nothing was changed. {{ cluster_is }}"
      when: ${result}.rc | default(0) != 0
      run_once: true
