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
    # As root in Debian, .ci/run installs the programs that its tests and linters need, and ruff and Node.js with micromamba.
    # The fault tests need privileges for their loop devices and network namespaces.
    # The tests of disks and journals need a /tmp that is not an overlay.
    container:
      image: debian:13
      options: --privileged --init --shm-size 8g --volume /tmp
    timeout-minutes: 90
    env:
      DEBIAN_FRONTEND: noninteractive
    steps:
      - name: Install the build tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates cmake curl g++ git libssl-dev make \
            openjdk-25-jdk-headless openssl procps python3 unzip
      - name: Put Maven's repository where it is cached
        # The actions look below HOME, but Java takes the home directory from the user database.
        run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # a test takes the last release's manual from the history
      - name: Let Git read the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: ~/.m2
          # Not **: the runner evaluates this again after the tests, and cannot read every directory that they leave.
          key: maven-${{ hashFiles('pom.xml', '*/pom.xml', '*/*/pom.xml') }}
          restore-keys: maven-
      - id: tests
        run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: '**/target/*-reports'
