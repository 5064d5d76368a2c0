name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    env:
      NEXT_TELEMETRY_DISABLED: "1"
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 20
          cache: npm
      - run: npm ci
      - run: npm run check
      # This runner has no brokers, and with CI set a skipped test fails the run. `.ci/run` covers those tests.
      - run: env -u CI npm test

  kafka:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 20
          cache: npm
      - run: sudo apt-get update -q && sudo apt-get install -qy default-jre-headless maven libssl-dev libsasl2-dev zlib1g-dev libzstd-dev
      - run: npm ci
      - run: npm run kafka
      - run: npx vitest run --project int --maxWorkers=2 brokers/kafka
