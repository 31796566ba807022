---
- name: Check that the host has its node's address
  ocf_address:
    addresses: "{{ ocf_plan.addresses[inventory_hostname] }}"
  when: inventory_hostname in ocf_plan.newcomers

# No machine gets the key for a change that the cluster would refuse.
- name: Ask whether the cluster accepts the file
  ocf_config:
    content: "{{ ocf_text }}"
    name: "{{ ocf_cluster_file | basename }}"
    absent_nodes: "{{ ocf_plan.absent_nodes }}"
    key_files: "{{ ocf_plan.key_files }}"
    force: "{{ ocf_force }}"
    timeout: "{{ ocf_timeout }}"
  check_mode: true
  diff: false
  changed_when: false
  when: inventory_hostname == ocf_source and not ocf_plan.founds

- name: Make the key of a new cluster
  ansible.builtin.command:
    argv: [ocf, node, keygen, "{{ ocf_plan.key_files[0] }}"]
    creates: "{{ ocf_plan.key_files[0] }}"
  when: inventory_hostname == ocf_source and ocf_plan.founds
  register: ocf_keygen

- name: Read the keys
  ansible.builtin.slurp:
    src: "{{ item }}"
  loop: "{{ [] if ansible_check_mode and ocf_keygen is changed else ocf_plan.key_files }}"
  register: ocf_keys
  no_log: true
  when: inventory_hostname == ocf_source

- name: Write the keys and the first cluster file
  ocf_node_files:
    content: "{{ ocf_text }}"
    name: "{{ ocf_cluster_file | basename }}"
    key_files: "{{ ocf_plan.key_files }}"
    keys: "{{ hostvars[ocf_source].ocf_keys.results | map(attribute='content') | list }}"
    cluster_id: "{{ hostvars[ocf_source].ocf_node.cluster_id }}"
  when: inventory_hostname in ocf_plan.newcomers

- name: Start the new node
  ansible.builtin.systemd:
    name: ocf
    state: started
    enabled: "{{ ocf_start_at_boot }}"
  when:
    - inventory_hostname in ocf_plan.newcomers
    - ocf_node.installed or not ansible_check_mode
