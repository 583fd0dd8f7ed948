# Glomers with Maelstrom, or with our bench in Maelstrom's place. See docs/experiments.md.
#
#   docker build -t glomers .      needs nothing but Docker: compiles our jars, too
#   ./glomers image build          sends the jars that it has, so there is nothing to compile
#
# --target bench leaves out Maelstrom. Where GitHub can't be reached, put Maelstrom's release into
# .maelstrom/maelstrom.tar.bz2; its SHA-256 is checked either way.
#
# Docker's plain builder must be able to build this. It knows no --mount and no heredocs, and builds every stage above the
# target. So the bench stands above the stages that only Maelstrom needs. With containerd's image store, it takes
# seconds for each instruction, so there are few of them.
ARG BASE=debian:trixie-slim
# A label can't be read from a jar, so the build refuses a VERSION that isn't the jars'.
ARG VERSION=2.0.0
ARG MAELSTROM_VERSION=0.2.4
ARG MAELSTROM_SHA256=301ec71d6b12af0d765edb413f5cf5aa1046b5609bd4e31376a0b549548e5799

FROM ${BASE} AS java
COPY docker/install-packages /usr/local/sbin/
# This stays the default Java where a later stage adds a newer one for nodes.
RUN install-packages openjdk-21-jre-headless \
 && update-alternatives --set java "$(readlink -f /usr/bin/java)"
# "glomers image build" finds the stages that earlier builds left by this label, and removes them.
LABEL glomers.stage=java

# COPY --from looks only at the files that it takes. So a change of this stage rebuilds just the layers whose part has changed.
FROM java AS context
COPY . /context
ARG COMMIT=
RUN /context/docker/split-context /context /split "$COMMIT"

# Ends with our jars in /jars. JARS=given skips all that compiles them.
FROM java AS jars
ARG JARS=compiled MAVEN_MIRROR=
RUN mkdir /jars && { [ "$JARS" = given ] || install-packages maven openjdk-21-jdk-headless; }
# First without sources, so that the libraries are in a layer of their own, which lasts until a pom.xml changes.
COPY --from=context /split/poms /src
RUN [ "$JARS" = given ] || { cd /src && docker/compile; }
COPY --from=context /split/sources /src
RUN [ "$JARS" = given ] || { cd /src && docker/compile; }

# Runs tests and nodes in virtual time.
FROM java AS tracer
RUN install-packages gcc libc6-dev make
COPY tracer /tracer
RUN make -j "$(nproc)" -C /tracer \
 && find /tracer/build -mindepth 1 ! -name virtual-time -delete

FROM java AS parts
COPY --from=jars /jars /opt/glomers
COPY --from=context /split/installed /opt/glomers
COPY --from=tracer /tracer/build /opt/glomers/tracer/build
# Modes come from the checkout, and any user may run this. A class-data archive fits only the JVM that made it, so the
# archives are made here.
ARG VERSION
RUN sha256sum /opt/glomers/*/target/*.jar > /opt/glomers/SHA256SUMS \
 && chmod -R a+rX /opt/glomers \
 && ln -s node/bin/launch /opt/glomers/glomers \
 && found=$(/opt/glomers/bench/bin/bench --version) \
 && { [ "$found" = "bench $VERSION" ] \
      || { echo "The build argument VERSION is $VERSION, but the jars are $found." >&2; exit 1; }; } \
 && /opt/glomers/node/bin/make-archive \
 && /opt/glomers/node/bin/make-archive /opt/glomers/bench/target/bench.jar dev.glomers.bench.cli.ArchiveTraining \
 && /opt/glomers/node/bin/make-archive /opt/glomers/runner/target/glomers.jar dev.glomers.runner.cli.ArchiveTraining \
 && test -f /opt/glomers/node/target/node.jsa

FROM java AS base
# What nodes need stands below all else: the plain builder would install it twice for the bench and Maelstrom.
ARG PACKAGES=
# docker/entrypoint uses the link /work/results. In a sticky directory, all users may follow a link only if both have one owner.
RUN install-packages $PACKAGES \
 && useradd --uid 1000 --no-create-home --home-dir /tmp glomers \
 && install -d -o glomers -g glomers -m 1777 /work /results \
 && ln -s /opt/glomers/experiments /experiments \
 && ln -s /results /work/results && chown -h glomers /work/results \
 && ln -s /opt/glomers/glomers /opt/glomers/bench/bin/bench /usr/local/bin/
# HOME: fontconfig and git want a home that can be written, whichever user comes, also where the root is read-only.
# LANG: without UTF-8, Java can't open files such as Müller/node.
ENV HOME=/tmp LANG=C.UTF-8 GLOMERS_RESULTS=/results
WORKDIR /work
# It begins as root only to become the user whose folder of results is mounted: see there.
ENTRYPOINT ["/opt/glomers/docker/entrypoint"]
CMD ["--help"]

FROM base AS bench
COPY --from=parts /opt/glomers /opt/glomers
# What runs record, and --version says. It follows all large layers, since it differs with each commit.
COPY --from=context /split/COMMIT /opt/glomers/
ARG VERSION COMMIT=
RUN mkdir /opt/maelstrom \
 && ln -s ../glomers/docker/bench-as-maelstrom /opt/maelstrom/maelstrom \
 && echo "bench $VERSION" > /opt/maelstrom/HARNESS
LABEL glomers.stage=bench glomers.harness="bench ${VERSION}" glomers.version="${VERSION}" glomers.commit="${COMMIT:-unknown}"
ENV GLOMERS_COMMIT=${COMMIT}

FROM java AS release
LABEL glomers.stage=release
RUN install-packages bzip2 ca-certificates curl unzip
ARG MAELSTROM_VERSION MAELSTROM_SHA256
ARG MAELSTROM_URL=https://github.com/jepsen-io/maelstrom/releases/download/v${MAELSTROM_VERSION}/maelstrom.tar.bz2
# The jar stays as it was released. To put our patch on its class path, docker/maelstrom needs the name of its main class.
COPY docker/unpack-release .maelstro[m]/maelstrom.tar.bz2 /tmp/release/
RUN /tmp/release/unpack-release "$MAELSTROM_URL" "$MAELSTROM_SHA256" /tmp/release/maelstrom.tar.bz2 /opt \
 && unzip -p /opt/maelstrom/lib/maelstrom.jar META-INF/MANIFEST.MF | tr -d '\r' | sed -n 's/^Main-Class: *//p' \
      | grep . > /opt/maelstrom/MAIN_CLASS \
 && echo "maelstrom $MAELSTROM_VERSION" > /opt/maelstrom/HARNESS \
 && echo "$MAELSTROM_SHA256" > /opt/maelstrom/SHA256

FROM base AS maelstrom
# git: Jepsen calls it at the start of every test. gnuplot, graphviz: its plots, and the verdict depends on them.
# procps: Maelstrom 0.2.5 pauses nodes with its kill.
# The others build and run the node in a fresh clone, for the docker run line on the page of a test.
# Nodes get Java 25. JDK 21 stays the default for builds, since older versions of Gradle, Kotlin and Lombok fail on 25, and Glomers
# takes the newer one for a project that asks for it. Only jlink reads the jmods, which are most of what a JDK adds to its runtime.
RUN javac=$(dirname "$(readlink -f /usr/bin/java)")/javac \
 && install-packages git gnuplot-nox graphviz procps golang-go make maven openjdk-21-jdk-headless openjdk-25-jdk-headless python3 \
 && update-alternatives --set javac "$javac" \
 && rm -rf /usr/lib/jvm/*/jmods \
 && ln -s /usr/lib/jvm/java-25-openjdk-* /opt/java-of-nodes
COPY --from=release /opt/maelstrom /opt/maelstrom
COPY --from=parts /opt/glomers /opt/glomers
RUN /opt/glomers/docker/prepare-maelstrom
COPY --from=context /split/COMMIT /opt/glomers/
ARG VERSION MAELSTROM_VERSION MAELSTROM_SHA256 COMMIT=
LABEL glomers.stage=maelstrom glomers.harness="maelstrom ${MAELSTROM_VERSION}" glomers.version="${VERSION}" \
      glomers.maelstrom-sha256="${MAELSTROM_SHA256}" glomers.commit="${COMMIT:-unknown}"
ENV MAELSTROM_HOME=/opt/maelstrom GLOMERS_COMMIT=${COMMIT}
