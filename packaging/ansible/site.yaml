---
- name: Set up an Ocf cluster, and apply its cluster file
  hosts: "{{ ocf_hosts | default('ocf') }}"
  become: true
  gather_facts: false
  roles: [ocf]
