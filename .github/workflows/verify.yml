# Builds and tests Glomers with ./mvnw verify, on the oldest Java that it supports and on the newest LTS release.
# That includes the matrix on the real Maelstrom.
# The long tests, and the others that need Docker, Slurm or an emulated arm64 machine, are left to .ci/run --release.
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
    name: Java ${{ matrix.java }}
    runs-on: ubuntu-latest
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
      # A test is skipped if its program is missing. The runner's image already has make, GCC, Python, Go and Node.js.
      - name: Install the programs that the tests run
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends busybox etcd-server postgresql python3-grpcio redis-server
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
      # Maelstrom runs on the Java of its image, so one of the jobs is enough for it.
      - name: Build and test
        run: ./mvnw --batch-mode --no-transfer-progress verify -Dmaelstrom.skip=${{ matrix.java != 17 }}
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-java-${{ matrix.java }}-attempt-${{ github.run_attempt }}
          path: |
            */target/surefire-reports
            */target/failsafe-reports
          if-no-files-found: ignore
          retention-days: 14
