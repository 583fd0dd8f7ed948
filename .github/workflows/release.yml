# Publishes the files and the image of a version, under the owner of this repository. CONTRIBUTING.md has the steps before the tag.
name: release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  files:
    runs-on: ubuntu-latest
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
    # Each image is built on its own processor, since the build runs the tracer and Java.
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --build-arg PACKAGES="python3 ruby nodejs" --tag "glomers:$RUNNER_ARCH" .
      - run: .ci/check-release image "glomers:$RUNNER_ARCH"
      - run: docker save --output "$RUNNER_ARCH.tar" "glomers:$RUNNER_ARCH"
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ runner.arch }}
          path: ${{ runner.arch }}.tar
          retention-days: 1
  upload:
    needs: [files, image]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      # The repository's variable with the host of the container registry, such as GitHub's own.
      REGISTRY: ${{ vars.REGISTRY }}
    steps:
      - uses: actions/download-artifact@v8
      - name: Upload the image
        run: |
          name=${REGISTRY:?set the repository variable REGISTRY}/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for processor in X64 ARM64; do
            docker load --input "image-$processor/$processor.tar"
            docker tag "glomers:$processor" "$name:$version-$processor"
            docker push "$name:$version-$processor"
          done
          docker buildx imagetools create --tag "$name:$version" --tag "$name:latest" "$name:$version-X64" "$name:$version-ARM64"
      - name: Upload the files
        run: gh release create "$GITHUB_REF_NAME" files/* --repo "$GITHUB_REPOSITORY" --notes-file files/release-notes.md
