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

  <artifactId>node</artifactId>
  <name>Glomers node programs</name>
  <description>Programs for all workloads of Maelstrom, and what you write one of your own with.</description>

  <properties>
    <main.class>dev.glomers.stdio.Main</main.class>
    <runnable.name>node</runnable.name>
    <training.class>dev.glomers.stdio.ArchiveTraining</training.class>
    <integration.forks>1</integration.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <configuration>
              <!-- A small jar starts faster, above all if 25 nodes start at once. Nodes use no part of Jackson by reflection. -->
              <minimizeJar>true</minimizeJar>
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
</project>
