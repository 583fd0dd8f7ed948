# Runs your node through the Gossip Glomers challenges or your own experiment, as a step of your own job. See docs/ci.md.
name: Gossip Glomers challenges
description: Runs the challenges or your own experiment, and fails if a test fails, or if your node is worse than at a base.
inputs:
  experiment:
    description: The file of your own experiment. By default, the challenges.
    default: ""
  node:
    description: The executable of your node, or one line for each challenge, such as 3=bin/broadcast. The challenges need it.
    default: ""
  base:
    description: The revision to compare with, such as origin/main. By default, nothing is compared.
    default: ""
  threshold:
    description: By how much a metric may be worse than at the base.
    default: 10%
  build:
    description: With base, the commands that build your node in both versions. A project needs none.
    default: ""
  only:
    description: The challenges to run, separated by spaces, such as 1 2 3a. By default, all that have a node.
    default: ""
  engine:
    description: Either simulator or maelstrom. For maelstrom, the job first builds a Docker image.
    default: simulator
  results:
    description: The directory for the reports, summary.md and junit.xml. It is kept as an artifact of this name.
    default: challenges
runs:
  using: composite
  steps:
    - name: Find Glomers
      id: glomers
      shell: bash
      env:
        RESULTS: ${{ inputs.results }}
      run: |
        # GitHub refuses these characters in an artifact's name, and a name that an earlier attempt has used.
        artifact=$(printf %s "$RESULTS" | tr '":<>|*?\\/' '-')
        [ "$GITHUB_RUN_ATTEMPT" = 1 ] || artifact+=-attempt-$GITHUB_RUN_ATTEMPT
        echo "artifact=$artifact" >> "$GITHUB_OUTPUT"
        home=$(cd -- "$GITHUB_ACTION_PATH/../../.." && pwd)
        echo "home=$home" >> "$GITHUB_OUTPUT"
        echo "poms=$(cat "$home"/pom.xml "$home"/{,runner/}*/pom.xml | cksum | tr " " -)" >> "$GITHUB_OUTPUT"
    - name: Keep what its build downloads
      uses: actions/cache@v6
      with:
        path: ~/.m2/repository
        key: glomers-${{ runner.os }}-${{ steps.glomers.outputs.poms }}
    # Since 24.04, Ubuntu's AppArmor policy denies unprivileged programs all capabilities in a user namespace. The
    # tracer needs them to give each node a machine of its own. This profile lifts the restriction for the tracer and
    # its nodes only.
    - name: Allow the tracer to create namespaces
      shell: bash
      env:
        GLOMERS: ${{ steps.glomers.outputs.home }}
      run: |
        [ "$(sysctl -n kernel.apparmor_restrict_unprivileged_userns 2>/dev/null)" = 1 ] || exit 0
        tracer=$(cd -- "$GLOMERS" && pwd -P)/tracer/build/virtual-time
        printf 'abi <abi/4.0>,\nprofile glomers "%s" flags=(unconfined) { userns, }\n' "$tracer" |
          sudo -n apparmor_parser --replace ||
          echo "::warning::Glomers could not load its AppArmor profile, so the nodes run without namespaces."
    - name: Run the tests
      shell: bash
      env:
        GLOMERS: ${{ steps.glomers.outputs.home }}
        EXPERIMENT: ${{ inputs.experiment }}
        NODE: ${{ inputs.node }}
        BASE: ${{ inputs.base }}
        THRESHOLD: ${{ inputs.threshold }}
        BUILD: ${{ inputs.build }}
        ONLY: ${{ inputs.only }}
        ENGINE: ${{ inputs.engine }}
        RESULTS: ${{ inputs.results }}
      run: |
        set -f # 3* is a pattern for Glomers, not for files
        if [ -z "$EXPERIMENT$NODE" ]; then
          echo "::error::Give the input node, or the input experiment."
          exit 2
        fi
        flags=()
        if [ -n "$BASE" ]; then
          # By default, actions/checkout fetches only one commit.
          if ! git rev-parse --verify --quiet --end-of-options "$BASE^{commit}" > /dev/null; then
            case $BASE in
              auto | *[~^]*) [ "$(git rev-parse --is-shallow-repository)" != true ] || git fetch --quiet --unshallow ;;
              *) git fetch --quiet --no-tags --depth=1 -- origin "${BASE#origin/}"; BASE=$(git rev-parse FETCH_HEAD) ;;
            esac
          fi
          flags+=(--against "$BASE" --threshold "$THRESHOLD")
          [ -z "$BUILD" ] || flags+=(--build "set -e; $BUILD")
        fi
        while read -r node; do [ -z "$node" ] || flags+=(--node "$node"); done <<< "$NODE"
        for challenge in $ONLY; do flags+=(--only "$challenge"); done
        mkdir -p -- "$RESULTS"
        experiment=${EXPERIMENT:-$GLOMERS/experiments/gossip-glomers.yaml}
        # Nodes would inherit these, and could mistake them for settings of their own.
        unset EXPERIMENT BASE THRESHOLD BUILD
        [[ $ENGINE != docker && $ENGINE != maelstrom ]] || "$GLOMERS/glomers" image build --languages
        "$GLOMERS/glomers" run "$experiment" "${flags[@]}" --engine "$ENGINE" --retries 1 \
          --results "$RESULTS" --junit "$RESULTS/junit.xml" --summary "$RESULTS/summary.md"
    - name: Show the summary
      if: always()
      shell: bash
      env:
        RESULTS: ${{ inputs.results }}
      run: if [ -f "$RESULTS/summary.md" ]; then cat -- "$RESULTS/summary.md" >> "$GITHUB_STEP_SUMMARY"; fi
    - name: Keep the reports
      if: always()
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.glomers.outputs.artifact }}
        # The raw files have what the nodes have printed, including any secrets.
        path: |
          ${{ inputs.results }}
          !${{ inputs.results }}/**/store/**
          !${{ inputs.results }}/**/results.edn
          !${{ inputs.results }}/**/console.txt
          ${{ inputs.results }}/**/store/plan.json
          ${{ inputs.results }}/**/store/scenario.txt
        if-no-files-found: ignore
