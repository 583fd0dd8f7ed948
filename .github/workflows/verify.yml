# Builds and tests Glomers. The checks that need root, Slurm or an emulated arm64 machine are left to .ci/run.
name: verify
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: verify-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  verify:
    name: ${{ matrix.name }}, Java ${{ matrix.java }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          # The README's command, which also runs the matrix on the real Maelstrom.
          - name: verify
            java: 17
            command: .ci/keep-going ./mvnw verify
          # On the oldest Java that Glomers supports, and on the newest LTS release.
          - name: long
            java: 17
            command: .ci/keep-going ./mvnw -Plong verify -Dskipped.tests=release -Dmaelstrom.skip
          - name: long
            java: 25
            command: .ci/keep-going ./mvnw -Plong verify -Dskipped.tests=release -Dmaelstrom.skip
          # Tests never pull an image.
          - name: docker
            java: 17
            command: |
              for image in debian:trixie-slim node:22-slim redis:7 postgres:17; do docker pull --quiet "$image"; done
              .ci/keep-going ./mvnw -Pdocker-it verify -Dskipped.tests=release
          - name: tracer
            java: 17
            command: make -C tracer test
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      # A test is skipped if its program is missing. The runner's image already has make, GCC, Python, Go and Node.js.
      - name: Install the programs that the tests run
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends busybox-static etcd-server flake8 gdb mypy postgresql \
            python3-grpcio python3-psycopg2 python3-redis redis-server
          # The packages start their servers, but the tests start their own.
          sudo systemctl stop etcd postgresql redis-server
      # The tracer gives each node a machine of its own, in a user namespace. Since 24.04, Ubuntu's AppArmor policy
      # denies unprivileged programs all capabilities there. A profile for the tracer would not be enough here, because
      # the tests also run unshare.
      - name: Allow user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # Maven only warns if it cannot build the tracer, and the tests of virtual time would then be skipped.
      - name: Build the tracer, and check that it can get a network
        run: |
          make -j -C tracer
          tracer/build/virtual-time -a 198.18.0.1 -w true
      - name: Build and test
        run: ${{ matrix.command }}
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.name }}-java-${{ matrix.java }}-attempt-${{ github.run_attempt }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
          if-no-files-found: ignore
          retention-days: 14
  # The README's two commands. These machines have no Docker, so the matrix runs on the simulator.
  mac:
    runs-on: macos-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: ./glomers run matrix
      - run: ./mvnw --batch-mode --no-transfer-progress verify
  javadoc:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: .ci/keep-going ./mvnw process-test-classes javadoc:javadoc-no-fork
