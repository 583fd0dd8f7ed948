# Tests Glomers against the released Maelstrom: the faults that our patch adds to it, and the verdicts that it gives without the patch.
name: maelstrom
on:
  push:
    branches: [main]
  pull_request:
    paths: [Dockerfile, docker/**, measurements/official-verdicts/**, .github/workflows/maelstrom.yml]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: maelstrom-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  maelstrom:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: faults
            command: |
              ./mvnw --batch-mode --no-transfer-progress -DskipTests package
              .ci/keep-going ./mvnw -Dtest=MaelstromFaultsIT,MaelstromIsolationIT,MaelstromVerdictsIT,DifferencesFromMaelstromIT,StrictVerdictsIT test
              .ci/check-skips /dev/null
          - name: verdicts
            command: measurements/measure official-verdicts
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 21
          cache: maven
      # The runner's image already has git, make, GCC, Python, Ruby, Go and Node.js.
      - name: Install the programs that Maelstrom runs
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends gnuplot-nox graphviz
      # verify.yml says why.
      - name: Allow user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Build the tracer
        run: make -j -C tracer
      # The Dockerfile has the version, the address and the SHA-256 of the release.
      - name: Download Maelstrom
        run: |
          eval "$(sed -n 's/^ARG \(MAELSTROM_[A-Z0-9]*=\)/\1/p' Dockerfile)"
          docker/unpack-release "$MAELSTROM_URL" "$MAELSTROM_SHA256" "$RUNNER_TEMP/maelstrom.tar.bz2" "$RUNNER_TEMP"
          echo "MAELSTROM_HOME=$RUNNER_TEMP/maelstrom" >>"$GITHUB_ENV"
      - name: Build and test
        run: ${{ matrix.command }}
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.name }}-attempt-${{ github.run_attempt }}
          path: "**/target/surefire-reports"
          if-no-files-found: ignore
          retention-days: 14
