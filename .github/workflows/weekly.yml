name: Weekly

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
      - uses: actions/checkout@v7
      - name: List the long groups, the fuzzers and the coverage run
        id: list
        shell: bash
        run: |
          {
            .ci/long --list | sed 's/:.*//; s|^|.ci/long |'
            git ls-files '*/Fuzzed*.java' | sed -E 's|.*/Fuzzed(.*)\.java|.ci/faults fuzz \1 1800|'
            echo .ci/faults fuzz Cpp 1800
            echo .ci/coverage
          } | jq -Rrn '"commands=" + ([inputs] | tojson)' >>"$GITHUB_OUTPUT"

  run:
    needs: list
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.list.outputs.commands) }}
    runs-on: ubuntu-24.04
    # The package tests need Debian 12. The fault tests need privileges for their loop devices and network namespaces.
    # Nested containers need the host's cgroup controllers, and a /tmp that is not an overlay.
    container:
      image: debian:12
      options: --privileged --init --shm-size 8g --cgroupns host --volume /tmp
    timeout-minutes: 300
    env:
      DEBIAN_FRONTEND: noninteractive
      FAULT_SUITE_REQUIRED: 'yes'
    steps:
      - name: Install the build tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends bzip2 ca-certificates cmake curl etcd-server fontconfig g++ git libssl-dev make \
            openssl procps python3 unzip
      - name: Put Maven's repository where it is cached
        # The actions look below HOME, but Java takes the home directory from the user database.
        run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade tests build the last release
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
      - name: Install the programs that the tests need
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run --install-only
      - name: Install libFuzzer for the C++ target
        run: |
          case '${{ matrix.command }}' in
            *'fuzz Cpp'*) apt-get install -y -qq --no-install-recommends clang libclang-rt-14-dev ;;
          esac
      - id: tests
        run: ${{ matrix.command }}
      - name: Fail on unexpected skips
        if: hashFiles('*/target/*-reports/TEST-*.xml', '*/*/target/*-reports/TEST-*.xml') != ''
        run: .ci/skips.py
      - uses: actions/upload-artifact@v7
        if: matrix.command == '.ci/coverage'
        with:
          name: coverage
          path: target/coverage
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            **/target/*-reports
            server/target/fuzz
            system-tests/target/runs
