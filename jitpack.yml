# JitPack builds the library for other projects: docs/java.md. Its default is Java 8.
jdk:
  - openjdk17
install:
  - ./mvnw install -pl bench -am -Dmaven.test.skip
