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

  <artifactId>checkers</artifactId>
  <name>Glomers checkers</name>
  <description>Checkers of histories for the JVM: linearizability, transactions, queues and sets, as Knossos, Elle and Jepsen judge them.</description>

  <properties>
    <integration.forks>1</integration.forks>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Shared with the tests of other modules: the notation for histories, the reference runs, the house rules. -->
            <id>shared-test-classes</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.clojure</groupId>
          <artifactId>clojure</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
