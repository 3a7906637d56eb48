name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    runs-on: ubuntu-24.04
    # As root in Debian, .ci/run installs the programs that its tests and linters need, and ruff with pip.
    # The fault tests need privileges for their loop devices and network namespaces.
    container:
      image: debian:13
      options: --privileged --init --shm-size 8g
    timeout-minutes: 90
    steps:
      - name: Install the build tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates cmake curl g++ git libssl-dev make \
            openjdk-25-jdk-headless openssl procps python3 python3-pip unzip
      - uses: actions/checkout@v5
      - uses: actions/cache@v4
        with:
          path: ~/.m2
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: '**/target/*-reports'
