---
- name: Check the source of the packages
  ansible.builtin.assert:
    that:
      - ocf_packages is not string and ocf_package_files is not string
      - not (ocf_package_files and (ocf_packages or ocf_repository))
      - (not ocf_repository) == (not ocf_repository_key)
    fail_msg: >-
      Give either the list ocf_package_files, or the list ocf_packages. For the latter, set both of ocf_repository and
      ocf_repository_key, or neither; check their spelling.
    quiet: true

- name: Find the package manager
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", pkg_mgr]
  when: ansible_pkg_mgr is not defined

- name: Check the package manager
  ansible.builtin.assert:
    that: ocf_manager in ['apt', 'dnf', 'zypper'] or not (ocf_packages or ocf_package_files or ocf_repository)
    fail_msg: "The role cannot use {{ ocf_manager }}. Install Ocf in an earlier task, and set 'ocf_packages: []'."
    quiet: true

- name: Forget the result of an earlier play
  ansible.builtin.set_fact:
    ocf_packages_change: false

- name: Add the repository
  ansible.builtin.include_tasks: repository.yaml
  when: ocf_repository | length > 0

# With all packages present no repository is asked, so one that is down does not block a change of the cluster.
- name: Check whether the packages are installed
  ansible.builtin.command:
    argv: "{{ ocf_queries['dpkg' if ocf_manager == 'apt' else 'rpm'] + ocf_packages }}"
  vars:
    ocf_queries:
      dpkg: [dpkg-query, --show, '--showformat=${db:Status-Status}\n']
      rpm: [rpm, --query, '--queryformat=installed\n']
  register: ocf_query
  check_mode: false
  changed_when: false
  failed_when: false
  when: ocf_packages | length > 0

# In check mode a new repository was not added, so the package manager cannot be asked.
- name: Install packages by name
  ansible.builtin.include_tasks: packages.yaml
  vars:
    ocf_wanted: "{{ ocf_packages }}"
  when:
    - ocf_packages | length > 0 and not ocf_packages_change
    - ocf_package_state == 'latest' or ocf_query.stdout_lines != ['installed'] * ocf_packages | length

- name: Install package files
  ansible.builtin.include_tasks: package-files.yaml
  when: ocf_package_files | length > 0
