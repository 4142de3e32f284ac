name: full

on:
  workflow_dispatch:
  schedule:
    - cron: '17 3 * * 0'

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: echo "steps=$(.ci/full --list | jq -cnR '[inputs]')" >>"$GITHUB_OUTPUT"

  # One job for each step, because a job may take six hours at most.
  full:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    runs-on: ubuntu-latest
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: .ci/full ${{ matrix.step }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: report-${{ matrix.step }}
          path: |
            docs/reports
            target/full
            ch*/**/target/pit-reports
            broker/*/target/pit-reports
