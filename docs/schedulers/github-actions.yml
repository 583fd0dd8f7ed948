# Runs an experiment on GitHub Actions. Each job of the matrix runs a shard, and the last job merges them. It fails if a test
# missed its expectations. Copy this file to .github/workflows/ of your repository, and replace OWNER with the owner of the
# Glomers repository that you use. Replace COMMIT with the full hash of one of its commits, so that all jobs run the same version.
#
# To test your own nodes, or to continue a hunt, add a secret that lets Glomers compare the shards without their raw files:
#   openssl rand -hex 32 | gh secret set GLOMERS_SHARD_KEY
#
# If a shard fails, "Re-run failed jobs" continues it.
name: experiment
on:
  workflow_dispatch:
    inputs:
      command:
        description: run, or hunt for bugs
        type: choice
        options: [run, hunt]
      experiment:
        description: An experiment of Glomers, or the path of a file in your repository
        default: broadcast
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    env:
      GLOMERS_SHARD_KEY: ${{ secrets.GLOMERS_SHARD_KEY }}
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/checkout@v7
        with: {repository: OWNER/glomers, ref: COMMIT, path: glomers}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 21, cache: maven}
      - id: previous
        if: github.run_attempt > 1
        run: echo "artifact=shard-${{ matrix.shard }}-attempt-$((GITHUB_RUN_ATTEMPT - 1))" >> "$GITHUB_OUTPUT"
      - uses: actions/download-artifact@v8
        if: github.run_attempt > 1
        continue-on-error: true # it may have left nothing
        with:
          name: ${{ steps.previous.outputs.artifact }}
          path: results
      - name: Run
        env:
          COMMAND: ${{ inputs.command }}
          EXPERIMENT: ${{ inputs.experiment }}
        # Nodes inherit these variables, so they must be the same in all shards.
        run: >-
          glomers/glomers "$COMMAND" "$EXPERIMENT" --shard ${{ matrix.shard }}/${{ strategy.job-total }}
          --results results --resume=auto --judge-at-merge
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          # Each attempt needs a name of its own: of two artifacts with one name, GitHub may give the older one to the merge.
          name: shard-${{ matrix.shard }}-attempt-${{ github.run_attempt }}
          # The raw files can have the secrets of your services.
          path: |
            results
            !results/**/store/**
            !results/**/results.edn
            !results/**/console.txt
            results/**/store/plan.json
            results/**/store/scenario.txt
          include-hidden-files: true
  merge:
    needs: shard
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: {repository: OWNER/glomers, ref: COMMIT, path: glomers}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 21, cache: maven}
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: shards
      - name: Merge
        run: glomers/glomers merge shards --results merged
      - name: Show the report
        if: always()
        run: cat merged/*/*/report.md >> "$GITHUB_STEP_SUMMARY" || true # there is none if a shard is missing
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: results-attempt-${{ github.run_attempt }}
          path: merged
