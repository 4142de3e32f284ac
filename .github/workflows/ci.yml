name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports
          path: '**/target/test-output'

  # The first hour. Neither job has run yet.
  macos:
    runs-on: macos-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: zsh -e {0}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - run: |
          ./learn new
          ./learn solution 1 3 --take
          ./learn check 1
          ./learn check 3
          ./proglog up
          ./proglog topic create greetings --config cleanup.policy=delete
          ./proglog produce --topic greetings README.md
          ./proglog kill 0
          ./proglog start 0
          ./proglog consume --topic greetings
          ./proglog down --delete
          ./proglog test launcher

  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - shell: pwsh
        run: |
          $PSNativeCommandUseErrorActionPreference = $true
          .\learn.cmd new
          .\learn.cmd solution 1 3 --take
          .\learn.cmd check 1
          .\learn.cmd check 3
          .\proglog.cmd up
          .\proglog.cmd topic create greetings --config cleanup.policy=delete
          .\proglog.cmd produce --topic greetings README.md
          .\proglog.cmd kill 0
          .\proglog.cmd start 0
          .\proglog.cmd consume --topic greetings
          .\proglog.cmd down --delete
          .\proglog.cmd test launcher
