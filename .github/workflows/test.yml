name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      release:
        description: Run ./test --release
        type: boolean

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    # Keep this on disposable runners: it runs the code of a pull request as root.
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.release && 300 || 90 }}
    # ./test installs Debian's packages. Real nodes need namespaces and mounts, and an init that reaps killed processes.
    container:
      image: debian:12
      options: --privileged --init --shm-size 1g
    steps:
      - name: Install what the checkout and the SDK need
        run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git libicu72
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # The tests of upgrades build earlier releases.
          persist-credentials: false
      - name: Let root use the runner's checkout
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v2 # ./test installs ruff and newer servers from conda-forge.
        with:
          init-shell: none
      - run: ./test ${{ inputs.release && '--release' || '' }}
        env:
          OCF_SKIPS: fail
      - name: Keep the logs and the list of skipped tests
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: test-logs
          path: artifacts/test
      - run: mkdocs build
      - uses: actions/upload-artifact@v4
        with:
          name: manual
          path: artifacts/site
