# A whole job for other repositories to call: checks them out, builds their node, runs the challenges. See docs/ci.md.
name: challenges
on:
  workflow_call:
    inputs:
      build:
        description: The commands that build your node. Without them, it is in your repository.
        type: string
        default: ""
      node:
        description: "Your node, an executable; or one for each challenge, a line each: 3=bin/broadcast"
        type: string
        required: true
      only:
        description: The challenges to run, with blanks between them, such as 1 2 3a. Without it, all that have a node.
        type: string
        default: ""
      engine:
        description: simulator is built in; docker is the real Maelstrom, whose image is built first.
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
          node: ${{ inputs.node }}
          only: ${{ inputs.only }}
          engine: ${{ inputs.engine }}
          results: ${{ inputs.results }}
