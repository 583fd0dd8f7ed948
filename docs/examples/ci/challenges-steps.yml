# Runs the Gossip Glomers challenges as one step of your own job.
# Copy this file to .github/workflows. Replace OWNER with the owner of your Glomers repository, and COMMIT with the full
# hash of one of its commits. See docs/ci.md.
name: challenges
on: [push, pull_request]
jobs:
  challenges:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: make
      - uses: OWNER/glomers/.github/actions/challenges@COMMIT
        with:
          node: |
            3=bin/broadcast
            5=bin/kafka
