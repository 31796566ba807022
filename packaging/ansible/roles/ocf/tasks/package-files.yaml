---
# The files are copied in check mode too, since only the package manager can tell whether they differ from what is
# installed.
- name: Make a temporary folder
  ansible.builtin.tempfile:
    state: directory
    prefix: ocf-packages-
  register: ocf_folder
  check_mode: false
  changed_when: false

- name: Install from the temporary folder
  block:
    - name: Copy the packages
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: "{{ ocf_folder.path }}/"
        mode: "0644"
      loop: "{{ ocf_package_files }}"
      register: ocf_copied
      check_mode: false
      diff: false
      changed_when: false

    - name: Install the copies
      ansible.builtin.import_tasks: packages.yaml
      vars:
        ocf_wanted: "{{ ocf_copied.results | map(attribute='dest') | list }}"
  always:
    - name: Delete the temporary folder
      ansible.builtin.file:
        path: "{{ ocf_folder.path }}"
        state: absent
      check_mode: false
      diff: false
      changed_when: false
