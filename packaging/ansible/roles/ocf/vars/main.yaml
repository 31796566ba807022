---
# dnf5 has the files of dnf, and the module dnf chooses it by the same fact (from ansible-core 2.15).
ocf_manager: "{{ ansible_pkg_mgr | default(ansible_facts.pkg_mgr) | replace('dnf5', 'dnf') }}"
ocf_rpm_repository: |
  [ocf]
  name=Ocf
  baseurl={{ ocf_repository }}/rpm
  gpgcheck=1
  repo_gpgcheck=1
  gpgkey=file:///etc/pki/rpm-gpg/ocf.asc
ocf_repository_files:
  apt:
    key: /etc/apt/keyrings/ocf.asc
    path: /etc/apt/sources.list.d/ocf.list
    content: |
      deb [signed-by=/etc/apt/keyrings/ocf.asc] {{ ocf_repository }}/deb ./
  dnf:
    key: /etc/pki/rpm-gpg/ocf.asc
    path: /etc/yum.repos.d/ocf.repo
    content: "{{ ocf_rpm_repository }}"
  zypper:
    key: /etc/pki/rpm-gpg/ocf.asc
    path: /etc/zypp/repos.d/ocf.repo
    content: "{{ ocf_rpm_repository }}"
