# Lets JitPack build the library from a public repository. No such build has been tried, so docs/java.md installs the
# library from a clone. JitPack's default is Java 8.
jdk:
  - openjdk17
install:
  - ./mvnw install -pl bench -am -Dmaven.test.skip
