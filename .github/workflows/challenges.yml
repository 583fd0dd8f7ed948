# A reusable workflow that checks out the calling repository, builds its node, and runs the challenges or its experiment. See docs/ci.md.
name: challenges
on:
  workflow_call:
    inputs:
      build:
        description: The commands that build your node. Leave them out if your repository contains the executable.
        type: string
        default: ""
      experiment:
        description: The file of your own experiment. By default, the challenges.
        type: string
        default: ""
      node:
        description: The executable of your node, or one line for each challenge, such as 3=bin/broadcast. The challenges need it.
        type: string
        default: ""
      base:
        description: The revision to compare with, such as origin/main. By default, nothing is compared.
        type: string
        default: ""
      threshold:
        description: By how much a metric may be worse than at the base.
        type: string
        default: 10%
      only:
        description: The challenges to run, separated by spaces, such as 1 2 3a. By default, all that have a node.
        type: string
        default: ""
      engine:
        description: Either simulator or maelstrom. For maelstrom, the job first builds a Docker image.
        type: string
        default: simulator
      results:
        description: The name of the artifact with the reports. Jobs of one workflow need different names.
        type: string
        default: challenges
permissions:
  contents: read
jobs:
  challenges:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Build
        if: inputs.build != ''
        env:
          BUILD: ${{ inputs.build }}
        run: bash -eo pipefail -c "$BUILD"
      # $/ is the repository of this file, not the one that calls it.
      - uses: $/.github/actions/challenges
        with:
          experiment: ${{ inputs.experiment }}
          node: ${{ inputs.node }}
          base: ${{ inputs.base }}
          threshold: ${{ inputs.threshold }}
          build: ${{ inputs.build }}
          only: ${{ inputs.only }}
          engine: ${{ inputs.engine }}
          results: ${{ inputs.results }}
