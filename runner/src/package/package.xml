<?xml version="1.0" encoding="UTF-8"?>
<!-- What is in target/glomers-VERSION.tar.gz, by which Glomers is installed: docs/README.md. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>package</id>
  <formats>
    <format>tar.gz</format>
    <!-- For ./glomers install. -->
    <format>dir</format>
  </formats>
  <baseDirectory>glomers-${project.version}</baseDirectory>
  <files>
    <!-- One launcher: it starts the program whose name it has. -->
    <file>
      <source>../node/bin/launch</source>
      <outputDirectory>bin</outputDirectory>
      <destName>glomers</destName>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>../node/bin/launch</source>
      <outputDirectory>bin</outputDirectory>
      <destName>bench</destName>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <!-- Not "node": on a PATH, that is Node.js. -->
      <source>../node/bin/launch</source>
      <outputDirectory>bin</outputDirectory>
      <destName>glomers-node</destName>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>target/glomers.jar</source>
      <outputDirectory>lib</outputDirectory>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>../node/bin</directory>
      <outputDirectory>lib</outputDirectory>
      <includes>
        <include>find-java</include>
        <include>make-archive</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <!-- Only where the build could make it. -->
      <directory>../tracer/build</directory>
      <outputDirectory>lib</outputDirectory>
      <includes>
        <include>virtual-time</include>
        <!-- From .ci/build-tracers. -->
        <include>virtual-time-*</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>../docker/maelstrom-patch</directory>
      <outputDirectory>lib/maelstrom-patch</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>NOTICE</include>
        <include>experiments/**</include>
        <!-- The manual, which messages cite, and the pages on the tracer and the example nodes that it links to. -->
        <include>docs/**</include>
        <include>node/examples/*.md</include>
        <include>tracer/*.md</include>
      </includes>
      <excludes>
        <exclude>experiments/**/target/**</exclude>
        <exclude>experiments/**/node_modules/**</exclude>
        <exclude>docs/site/**</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <!-- Shell completion, and the licences of the libraries. -->
      <directory>src/package</directory>
      <outputDirectory>/</outputDirectory>
      <excludes>
        <exclude>package.xml</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
