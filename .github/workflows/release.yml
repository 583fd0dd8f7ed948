# Publishes the files and the image of a version, under the owner of this repository. CONTRIBUTING.md has the steps before the tag.
name: release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
env:
  # The repository's variable with the host of the container registry, such as GitHub's own.
  REGISTRY: ${{ vars.REGISTRY }}
# The runners are pinned, since ubuntu-latest changes its compiler, its Java and its Docker without a commit of ours.
jobs:
  files:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
      - name: Install the compiler for arm64
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends gcc-aarch64-linux-gnu libc6-dev-arm64-cross
      - run: .ci/build-tracers
      - run: ./mvnw --batch-mode --no-transfer-progress -Prelease -DskipTests package
      # There is no such file if the tag names another version than pom.xml.
      - run: .ci/check-release archive "target/release/glomers-${GITHUB_REF_NAME#v}.tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: files
          path: target/release
  image:
    # That job also checks the tag's version.
    needs: files
    # Each image is built on its own processor, since the build runs the tracer and Java.
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Name the image
        run: |
          name=${REGISTRY:?set the repository variable REGISTRY}/${GITHUB_REPOSITORY,,}
          echo "IMAGE=$name:${GITHUB_REF_NAME#v}-$RUNNER_ARCH" >>"$GITHUB_ENV"
      # Without an attestation, the tag names a plain manifest with either of Docker's image stores.
      - name: Build the image
        run: |
          commit=$(git rev-parse HEAD)
          docker build --provenance=false --tag "$IMAGE" --build-arg PACKAGES="python3 ruby nodejs" --build-arg COMMIT="$commit" \
            --label org.opencontainers.image.revision="$commit" \
            --label org.opencontainers.image.source="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
      - run: .ci/check-release image "$IMAGE"
      # Another job would have to load a saved image, whose layers containerd's image store would then push uncompressed.
      - name: Push the image, and check that its layers are compressed
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker push "$IMAGE"
          manifest=$(docker buildx imagetools inspect --raw "$IMAGE")
          jq --exit-status '.layers | all(.mediaType | endswith("gzip"))' <<<"$manifest"
  publish:
    needs: [files, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: files
          path: files
      - name: Tag the two images as the version, and as the latest
        run: |
          name=$REGISTRY/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx imagetools create --tag "$name:$version" --tag "$name:latest" "$name:$version-X64" "$name:$version-ARM64"
      - name: Upload the files
        run: gh release create "$GITHUB_REF_NAME" files/* --repo "$GITHUB_REPOSITORY" --notes-file files/release-notes.md
