# Runs the long tests once a week, and when the owner starts it. Each stage is a job, since a job may take at most six hours.
name: Long tests

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

concurrency: long

jobs:
  stages:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          names=$(.ci/long --list | jq --raw-input --null-input --compact-output '[inputs | split(" ")[0]] | unique')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  stage:
    needs: stages
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.stages.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      # The jars of the older releases are in the history.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # Only root can install the servers, and create the network namespaces of the stage "faults".
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/long "$STAGE"
        env:
          STAGE: ${{ matrix.name }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.name }}
          path: '**/target/surefire-reports'
          retention-days: 14
