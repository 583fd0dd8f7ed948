<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.glomers</groupId>
    <artifactId>glomers</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>simulator</artifactId>
  <name>Glomers simulator</name>
  <description>Runs one test of Maelstrom in virtual time, and reads the results of Jepsen. Users depend on dev.glomers:bench.</description>

  <properties>
    <!-- Its classes become part of bench.jar and glomers.jar, so it has no runnable jar and no class-data archive to make. -->
    <packed>true</packed>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.glomers</groupId>
      <artifactId>checkers</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.glomers</groupId>
      <artifactId>node</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <!-- Only for the command line, so users of the library don't need it. -->
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.fressian</groupId>
      <artifactId>fressian</artifactId>
    </dependency>
    <dependency>
      <!-- Reads the archives and layers of container images. -->
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <!-- Decompresses zstd layers, without native code. -->
      <groupId>io.airlift</groupId>
      <artifactId>aircompressor</artifactId>
    </dependency>
    <dependency>
      <!-- Reads the headers and symbols of Linux programs. -->
      <groupId>net.fornwall</groupId>
      <artifactId>jelf</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-codec</groupId>
      <artifactId>commons-codec</artifactId>
      <version>1.19.0</version>
    </dependency>
    <dependency>
      <!-- For the Java agent that preempts threads. -->
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>${asm.version}</version>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- Users pass this profile to docker run, and LinuxContainer does the same. -->
        <directory>../docker</directory>
        <targetPath>dev/glomers/bench/process/tracer</targetPath>
        <includes>
          <include>seccomp.json</include>
        </includes>
      </resource>
    </resources>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <!-- Recorded runs of the real Maelstrom. Tests compare the checkers with them. -->
        <directory>../checkers/src/test/resources</directory>
        <includes>
          <include>reference/**</include>
        </includes>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of the modules above declare their needs in the same way, and use its helpers. -->
            <id>shared-test-classes</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <excludes>
                <exclude>reference/**</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>tracer</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${jars.only}</skip>
              <executable>${project.basedir}/../bench/bin/make-tracer</executable>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The test classes that modules share. -Dmaven.test.skip builds no jar of them, so this profile is off then. -->
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.glomers</groupId>
          <artifactId>checkers</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>org.clojure</groupId>
          <artifactId>clojure</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
