# Builds your node with one command, and runs the Gossip Glomers challenges.
# Copy this file to .github/workflows. Replace OWNER with the owner of your Glomers repository, and COMMIT with the full
# hash of one of its commits. See docs/ci.md.
name: challenges
on: [push, pull_request]
jobs:
  challenges:
    uses: OWNER/glomers/.github/workflows/challenges.yml@COMMIT
    with:
      build: go build -o bin/node .
      node: bin/node
