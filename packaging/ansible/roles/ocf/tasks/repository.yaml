---
- name: Make the folder of the repository's key
  ansible.builtin.file:
    path: "{{ ocf_repository_files[ocf_manager].key | dirname }}"
    state: directory
    mode: "0755"

- name: Copy the repository's key
  ansible.builtin.copy:
    src: "{{ ocf_repository_key }}"
    dest: "{{ ocf_repository_files[ocf_manager].key }}"
    mode: "0644"
  register: ocf_copied_key

- name: Have rpm trust the key
  ansible.builtin.rpm_key:
    key: "{{ ocf_repository_files[ocf_manager].key }}"
  when: ocf_manager != 'apt' and not (ansible_check_mode and ocf_copied_key is changed)

- name: List the repository
  ansible.builtin.copy:
    content: "{{ ocf_repository_files[ocf_manager].content }}"
    dest: "{{ ocf_repository_files[ocf_manager].path }}"
    mode: "0644"
  register: ocf_listed

- name: Assume in check mode that a new repository has new packages
  ansible.builtin.set_fact:
    ocf_packages_change: "{{ ansible_check_mode and (ocf_copied_key is changed or ocf_listed is changed) }}"
