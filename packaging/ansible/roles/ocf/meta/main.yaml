---
galaxy_info:
  namespace: ocf
  role_name: ocf
  author: The Ocf authors
  description: Installs, configures and upgrades an Ocf high-availability cluster
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [bookworm]
