---
- name: Upgrade an Ocf cluster without stopping a service
  hosts: "{{ ocf_hosts | default('ocf') }}"
  become: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Upgrade this node
      ansible.builtin.import_role:
        name: ocf
        tasks_from: upgrade
