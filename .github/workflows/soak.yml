name: Soak

on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a run to repeat; leave it empty for a fresh one
        required: false

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-24.04
    timeout-minutes: 355
    # `.ci/run` installs its servers on Debian as root, and buildah needs to mount file systems.
    container:
      image: node:20-bookworm
      options: --privileged --init
    env:
      NEXT_TELEMETRY_DISABLED: "1"
      SAGASCOPE_TEST_SEED: ${{ inputs.seed }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # tests build older releases from the history
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory '*'
      - run: npm ci
      - run: .ci/run --soak --minutes 300
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: .reports
          include-hidden-files: true
