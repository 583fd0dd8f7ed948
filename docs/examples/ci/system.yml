# Runs the regression tests and a short hunt of a Compose system or a server.
# Copy this file to .github/workflows. Replace OWNER with the owner of your Glomers repository, and COMMIT with the full
# hash of one of its commits. See docs/ci.md.
name: system
on: [push, pull_request]
jobs:
  system:
    runs-on: ubuntu-latest
    env:
      # List the images that your Compose file and your Dockerfiles pull, with exact versions.
      IMAGES: postgres:17.2 redis:7.4.1
    steps:
      - uses: actions/checkout@v7
      # The cached archive saves pulls. It also keeps a tag from moving between two jobs, which would change the
      # histories. A runner that keeps its disk needs no archive, and also reuses ~/.cache/glomers.
      - uses: actions/cache@v6
        with:
          path: |
            ~/images.tar
            ~/.m2/repository
          key: glomers-${{ hashFiles('compose.yaml', '.github/workflows/system.yml') }}
      # For a server without images, replace this step with your build.
      - name: Load the images, or pull and save them
        run: |
          if [ -f ~/images.tar ]; then
            docker load --input ~/images.tar
          else
            for image in $IMAGES; do docker pull "$image"; done
            docker save --output ~/images.tar $IMAGES
          fi
      - name: Get Glomers
        run: |
          git clone https://github.com/OWNER/glomers.git ~/glomers
          git -C ~/glomers checkout COMMIT
      # This lifts a restriction of Ubuntu for all programs, so do it only on a machine that runs nothing but CI jobs.
      # For any other machine, `glomers doctor` prints an AppArmor profile.
      - name: Allow user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # If git ignores your .env, write one with test values before this step. With --no-pull, an image that is missing
      # from IMAGES is an error. Shrinking a failure takes time beyond the budget.
      - name: Test
        run: |
          if [ -d regressions ]; then ~/glomers/glomers run regressions --no-pull; fi
          ~/glomers/glomers hunt experiment.yaml --budget 10m --no-pull
      # The excluded files can contain secrets: see SECURITY.md of Glomers.
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: results
          path: |
            results
            !results/**/store/**
            !results/**/results.edn
            !results/**/console.txt
            results/**/store/plan.json
            results/**/store/scenario.txt
