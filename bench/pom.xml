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

  <artifactId>bench</artifactId>
  <name>Glomers bench</name>
  <description>The simulator as a program, and as a library for unit tests of nodes.</description>

  <properties>
    <main.class>dev.glomers.bench.cli.Main</main.class>
    <runnable.name>bench</runnable.name>
    <training.class>dev.glomers.bench.cli.ArchiveTraining</training.class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.glomers</groupId>
      <artifactId>applications</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <!-- Only for the command line, so users of the library don't need it. -->
      <optional>true</optional>
    </dependency>
    <!-- Only for users who test their nodes with JUnit. They have it already. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-params</artifactId>
      <version>${junit.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <!-- Recorded runs of the real Maelstrom. Tests compare the checkers and the whole bench with them. -->
        <directory>../checkers/src/test/resources</directory>
        <includes>
          <include>reference/**</include>
        </includes>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <configuration>
              <transformers combine.children="append">
                <!-- Joins the notices of Jackson and HttpCore in one file. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <addHeader>false</addHeader>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Makes picocli start faster: see StackMaps.java. Only the Docker image is built without it. -->
      <id>stack-maps</id>
      <activation>
        <file>
          <exists>${basedir}/pom.xml</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>stack-maps</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>-c</argument>
                    <argument>[ -f "$0" ] || "${java.home}/bin/java" -XX:TieredStopAtLevel=1 -cp "$1" src/main/build/StackMaps.java "$0"</argument>
                    <argument>target/picocli-${picocli.version}.jar</argument>
                    <classpath>
                      <dependency>info.picocli:picocli</dependency>
                      <dependency>org.ow2.asm:asm</dependency>
                    </classpath>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution>
                <id>runnable-jar</id>
                <configuration>
                  <artifactSet>
                    <excludes>
                      <exclude>info.picocli:picocli</exclude>
                    </excludes>
                  </artifactSet>
                  <extraJars>
                    <extraJar>target/picocli-${picocli.version}.jar</extraJar>
                  </extraJars>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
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
          <groupId>dev.glomers</groupId>
          <artifactId>simulator</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>dev.glomers</groupId>
          <artifactId>applications</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>org.clojure</groupId>
          <artifactId>clojure</artifactId>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- For the long histories of measurements/commands. -->
      <id>benchmark</id>
      <properties>
        <benchmark.arguments/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>benchmark</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-cp %classpath dev.glomers.bench.benchmark.WriteHistory ${benchmark.arguments}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
