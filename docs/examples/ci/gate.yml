# Fails a pull request that makes your node worse, and posts the figures as a comment.
# Copy this file to .github/workflows. Replace OWNER with the owner of your Glomers repository, and COMMIT with the full
# hash of one of its commits. See docs/ci.md.
name: gate
on: pull_request
permissions:
  contents: read
  pull-requests: write
jobs:
  challenges:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: OWNER/glomers/.github/actions/challenges@COMMIT
        with:
          experiment: experiment.yaml
          base: ${{ github.event.pull_request.base.sha }}
          threshold: 10%
      # The token of a pull request from a fork cannot write comments.
      - if: always() && hashFiles('challenges/summary.md') != '' && !github.event.pull_request.head.repo.fork
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.number }}
        run: gh pr comment "$NUMBER" --body-file challenges/summary.md
