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
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.plan.outputs.parts }}
      seed: ${{ steps.plan.outputs.seed }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: List the parts, and choose the seed
        id: plan
        env:
          SEED: ${{ inputs.seed }}
        run: |
          echo "parts=$(node scripts/soak.mjs parts | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"
          echo "seed=${SEED:-$(date +%s)}" | tee -a "$GITHUB_OUTPUT" "$GITHUB_STEP_SUMMARY"

  soak:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # `.ci/run` installs its servers on Debian as root, and buildah needs to mount file systems.
    container:
      image: node:20-bookworm
      options: --privileged --init
    env:
      NEXT_TELEMETRY_DISABLED: "1"
      SAGASCOPE_TEST_SEED: ${{ needs.plan.outputs.seed }}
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
      - run: .ci/run --soak ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.part }}
          path: .reports
          include-hidden-files: true
