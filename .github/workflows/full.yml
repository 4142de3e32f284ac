name: full

on:
  workflow_dispatch:
  schedule:
    - cron: '17 3 * * 0'

permissions:
  contents: read

jobs:
  full:
    strategy:
      fail-fast: false
      matrix:
        step:
          - slow-tests
          - console
          - clients
          - last-release
          - benchmarks
          - containers
          - kubernetes
          - kafka-oracle
          - fault-seeds
          - kafka-suites
          - simulator
          - file-faults
          - torture-short
          - torture-upgrade
          - torture-five-nodes
          - torture-idle
          - torture-idle-busy
          - torture-overload
          - torture-growth
          - torture-engines
          - torture-recovery
          - speed
          - fuzzing
          - reproducible
          - course-stages
          - course-proof
          - course-walk
          - course-exam
          - pages
          - page-commands
          - laptop
          - course-kubernetes
    runs-on: ubuntu-latest
    timeout-minutes: 240 # more than the backstop of the longest test, which names the test
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # for the last release
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      - run: .ci/full ${{ matrix.step }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: output-${{ matrix.step }}
          path: target/full
