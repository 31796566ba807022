# The manual as a site; see CONTRIBUTING.md. The hook reads the menu from docs/README.md.
site_name: Ocf
site_dir: artifacts/site
strict: true
use_directory_urls: false
hooks: [packaging/site/hooks.py]
# The themes of mkdocs load scripts from other hosts, or miss some of their files in Debian 12.
theme:
  name: null
  custom_dir: packaging/site/theme
  search_index_only: true
