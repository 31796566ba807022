---
- name: Read the cluster file, and compare it with the hosts
  ansible.builtin.set_fact:
    ocf_plan: "{{ ocf_text | ocf_plan(ansible_play_batch, ansible_play_batch | map('extract', hostvars, 'ocf_node')) }}"

- name: Check that all hosts have the same cluster file
  ansible.builtin.assert:
    that: ocf_plan.digest == hostvars[ansible_play_batch[0]].ocf_plan.digest
    fail_msg: >-
      {{ ocf_cluster_file }} differs from the file of {{ ansible_play_batch[0] }}. Use one play for each cluster, and no
      variable of a single host in the template.
    quiet: true

- name: Start a node that is set up
  ansible.builtin.systemd:
    name: ocf
    state: started
    enabled: "{{ ocf_start_at_boot }}"
  when:
    - ocf_node.configured and not ocf_plan.founds
    - ocf_node.installed or not ansible_check_mode

- name: Wait for the quorum of a cluster that had none
  ocf_node_info:
    name: "{{ ocf_node_name }}"
    await_quorum: "{{ ocf_timeout if ocf_node.configured else 0 }}"
  register: ocf_started
  when: not ocf_plan.source and not ansible_check_mode

- name: Choose the node that hands out the key and applies the file
  ansible.builtin.set_fact:
    ocf_source: >-
      {{ ocf_plan.source if ocf_plan.source or ansible_check_mode
         else ansible_play_batch | ocf_source(ansible_play_batch | map('extract', hostvars, 'ocf_started')) }}

- name: Report that check mode cannot go on
  ansible.builtin.fail:
    msg: No host has quorum, so nothing can tell what the cluster file would change. Start the cluster first.
  when: not ocf_source

- name: Set up the new nodes
  ansible.builtin.include_tasks: newcomers.yaml
  when: ocf_plan.newcomers | length > 0

- name: Apply the cluster file
  ocf_config:
    content: "{{ ocf_text }}"
    name: "{{ ocf_cluster_file | basename }}"
    absent_nodes: "{{ ocf_plan.absent_nodes }}"
    key_files: "{{ ocf_plan.key_files }}"
    force: "{{ ocf_force }}"
    timeout: "{{ ocf_timeout }}"
  when: inventory_hostname == ocf_source and not ocf_plan.founds

- name: Wait until the node is a member with quorum
  ocf_node_info:
    name: "{{ ocf_node_name }}"
    await_quorum: "{{ ocf_timeout }}"
    require_quorum: true
  when: not ocf_node.quorate and not ansible_check_mode

# A new cluster is still starting its resources, so its health says nothing yet.
- name: Warn if the cluster is not healthy
  ocf_health:
  when: inventory_hostname == ocf_source and not ocf_plan.founds
