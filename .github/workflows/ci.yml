name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: npm run ${{ matrix.tier }}
    strategy:
      fail-fast: false # A failure in one tier does not hide those of the other.
      matrix:
        tier: [test, 'test:more']
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # Tests run the code of earlier releases.
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version-file: .node-version
          cache: npm
      - run: scripts/install-tools.sh
      - run: npm run ${{ matrix.tier }} -- --bail
