---
- name: Check that one node restarts at a time
  ansible.builtin.assert:
    that: ansible_play_batch | length == 1
    fail_msg: "Nodes that restart together can lose quorum. Give the play 'serial: 1'."
    quiet: true

# This restarts nothing, so a failed download leaves the node as it was.
- name: Install the new packages
  ansible.builtin.import_tasks: install.yaml
  vars:
    ocf_package_state: latest

- name: Restart the node under maintenance, if it runs a replaced program
  ocf_restart:
    would_be_replaced: "{{ ansible_check_mode and ocf_packages_change }}"
    timeout: "{{ ocf_timeout }}"
