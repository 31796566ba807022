---
- name: Check that a cluster file is given
  ansible.builtin.assert:
    that: ocf_cluster_file is defined
    fail_msg: Set ocf_cluster_file to the path of the cluster file on the control machine.
    quiet: true

- name: Install Ocf
  ansible.builtin.import_tasks: install.yaml
  vars:
    ocf_package_state: present

- name: Inspect the node
  ocf_node_info:
    name: "{{ ocf_node_name }}"
  register: ocf_node

# A host that has failed so far is left out. From here on a failure ends the play for all hosts, because a cluster
# fences a node that it expects and does not see.
- name: Set up the cluster
  any_errors_fatal: true
  vars:
    # As a fact, the text would be printed under -v with its passwords.
    ocf_text: >-
      {{ lookup('ansible.builtin.template', ocf_cluster_file, convert_data=false) | string
         if ocf_cluster_file.endswith('.j2')
         else lookup('ansible.builtin.file', ocf_cluster_file, rstrip=false) | string }}
  block:
    - name: Found or join, and apply the cluster file
      ansible.builtin.import_tasks: cluster.yaml
