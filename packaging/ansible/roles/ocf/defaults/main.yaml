---
# docs/start/ansible.md describes these, and ocf_cluster_file, which has no default.
ocf_node_name: "{{ inventory_hostname }}"
ocf_packages: "{{ [] if ocf_package_files else ['ocf'] }}"
ocf_package_files: []
ocf_repository: ""
ocf_repository_key: ""
ocf_start_at_boot: true
ocf_force: false
ocf_timeout: 300
