---
# Installs ocf_wanted, which has names or files. The files come from the control machine, so they need no signature.
- name: Refresh the package lists of apt
  ansible.builtin.apt:
    update_cache: true
  check_mode: false
  changed_when: false
  when: ocf_manager == 'apt'

- name: Install with apt
  ansible.builtin.apt:
    name: "{{ omit if ocf_package_files else ocf_wanted }}"
    deb: "{{ ocf_wanted | join(',') if ocf_package_files else omit }}"
    state: "{{ 'present' if ocf_package_files else ocf_package_state }}"
  register: ocf_apt
  when: ocf_manager == 'apt'

- name: Install with dnf
  ansible.builtin.dnf:
    name: "{{ ocf_wanted }}"
    state: "{{ 'present' if ocf_package_files else ocf_package_state }}"
    update_cache: "{{ ocf_package_state == 'latest' }}"
    # The module would skip the signatures of downloaded dependencies too, so nothing is downloaded with files.
    disablerepo: "{{ '*' if ocf_package_files else omit }}"
    disable_gpg_check: "{{ ocf_package_files | length > 0 }}"
  register: ocf_dnf
  when: ocf_manager == 'dnf'

- name: Install with zypper
  ocf_zypper:
    name: "{{ ocf_wanted }}"
    state: "{{ ocf_package_state }}"
  register: ocf_zypper
  when: ocf_manager == 'zypper'

- name: Note whether the packages change
  ansible.builtin.set_fact:
    ocf_packages_change: "{{ ocf_apt.changed or ocf_dnf.changed or ocf_zypper.changed }}"
