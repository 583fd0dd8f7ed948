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

  <artifactId>runner</artifactId>
  <name>Glomers runner</name>
  <description>The command glomers, which runs experiments, keeps each run, and writes reports.</description>

  <properties>
    <main.class>dev.glomers.runner.cli.Main</main.class>
    <runnable.name>glomers</runnable.name>
    <training.class>dev.glomers.runner.cli.ArchiveTraining</training.class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.glomers</groupId>
      <artifactId>runner-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.glomers</groupId>
      <artifactId>runner-init</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.glomers</groupId>
      <artifactId>runner-search</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${runner.forks}</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- commons-csv uses annotations of SpotBugs, which are not on the class path. -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <configuration>
              <transformers combine.children="append">
                <!-- Joins the notices of all libraries in one file. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <addHeader>false</addHeader>
                </transformer>
              </transformers>
              <!-- Keeps only the classes that ours refer to, and those below, which are loaded by name. -->
              <minimizeJar>${minimize}</minimizeJar>
              <filters combine.children="append">
                <filter>
                  <artifact>dev.glomers:*</artifact>
                  <includes>
                    <include>**</include>
                  </includes>
                </filter>
                <filter>
                  <!-- Bouncy Castle, for a Docker daemon with TLS. -->
                  <artifact>org.testcontainers:testcontainers</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes>
                    <include>org/testcontainers/shaded/org/bouncycastle/asn1/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/crypto/params/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/crypto/util/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/internal/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jcajce/interfaces/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jcajce/provider/asymmetric/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jcajce/provider/config/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jcajce/provider/keystore/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jcajce/provider/util/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jcajce/spec/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jcajce/util/**</include>
                    <include>org/testcontainers/shaded/org/bouncycastle/jce/**</include>
                  </includes>
                  <excludes>
                    <!-- Copies of the same classes for newer Java versions. -->
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
                <!-- Keeps only the native libraries for Linux (glibc and musl) and macOS on x86-64 and ARM64. -->
                <filter>
                  <artifact>org.xerial:sqlite-jdbc</artifact>
                  <excludes>
                    <exclude>org/sqlite/native/FreeBSD/**</exclude>
                    <exclude>org/sqlite/native/Windows/**</exclude>
                    <exclude>org/sqlite/native/*/arm*/**</exclude>
                    <exclude>org/sqlite/native/*/ppc64/**</exclude>
                    <exclude>org/sqlite/native/*/riscv64/**</exclude>
                    <exclude>org/sqlite/native/*/x86/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>net.java.dev.jna:jna</artifact>
                  <excludes>
                    <exclude>com/sun/jna/aix-*/**</exclude>
                    <exclude>com/sun/jna/*bsd-*/**</exclude>
                    <exclude>com/sun/jna/sunos-*/**</exclude>
                    <exclude>com/sun/jna/linux-arm*/**</exclude>
                    <exclude>com/sun/jna/linux-loong*/**</exclude>
                    <exclude>com/sun/jna/linux-mips*/**</exclude>
                    <exclude>com/sun/jna/linux-ppc*/**</exclude>
                    <exclude>com/sun/jna/linux-riscv*/**</exclude>
                    <exclude>com/sun/jna/linux-s390*/**</exclude>
                    <exclude>com/sun/jna/linux-x86/**</exclude>
                    <exclude>com/sun/jna/win32-*/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Must come after the shade plugin, since it packs the jar with all libraries. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <id>package</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <skipAssembly>${packed}</skipAssembly>
              <finalName>glomers-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>src/package/package.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- If no jar had to change, this file tells bin/build that all are up to date. -->
            <id>build-log</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <argument>mkdir -p ../target &amp;&amp; touch ../target/build.log</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Unlike exec-maven-plugin, it adds no stack trace to the error of a command. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Follows Failsafe in this phase, so it runs only if all tests have passed. -->
            <id>matrix</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${matrix.skip}</skip>
              <target xmlns:if="ant:if">
                <exec executable="${project.basedir}/bin/verify-matrix" dir="${maven.multiModuleProjectDirectory}"
                      resultproperty="status">
                  <arg value="--maelstrom=required" if:true="${maelstrom.required}"/>
                  <arg value="--maelstrom=skip" if:true="${maelstrom.skip}"/>
                  <arg value="--both-engines" if:true="${matrix.both-engines}"/>
                  <arg value="--summary=${project.build.directory}/matrix-summary.txt"/>
                  <arg line="${maelstrom.image-options}"/>
                </exec>
                <fail message="The matrix did not pass, or was stopped. The lines above say why. -Dmaelstrom.skip leaves Maelstrom out.">
                  <condition>
                    <isfailure code="${status}"/>
                  </condition>
                </fail>
              </target>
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
          <groupId>dev.glomers</groupId>
          <artifactId>simulator</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>dev.glomers</groupId>
          <artifactId>runner-programs</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>dev.glomers</groupId>
          <artifactId>runner-core</artifactId>
          <type>test-jar</type>
        </dependency>
        <dependency>
          <groupId>org.seleniumhq.selenium</groupId>
          <artifactId>selenium-chrome-driver</artifactId>
        </dependency>
        <dependency>
          <!-- Tests read the configuration files of schedulers. -->
          <groupId>tools.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-yaml</artifactId>
        </dependency>
        <dependency>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- Runs before the phase that fails the build if a test failed. -->
                <id>summary</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>dev.glomers.runner.LastLinesOfBuild</mainClass>
                  <classpathScope>test</classpathScope>
                  <cleanupDaemonThreads>false</cleanupDaemonThreads>
                  <arguments>
                    <argument>${java.home}/bin/java</argument>
                    <argument>-cp</argument>
                    <argument>${project.build.testOutputDirectory}</argument>
                    <argument>dev.glomers.runner.BuildSummary</argument>
                    <argument>${maven.multiModuleProjectDirectory}</argument>
                    <argument>${maven.build.timestamp}</argument>
                    <argument>${linters.skipped}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- As in bench/pom.xml, which makes the jar. -->
      <id>stack-maps</id>
      <activation>
        <file>
          <exists>${basedir}/pom.xml</exists>
        </file>
      </activation>
      <build>
        <plugins>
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
                    <extraJar>../bench/target/picocli-${picocli.version}.jar</extraJar>
                  </extraJars>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- A build without tests makes the package only as a folder, for ./glomers install. -->
      <id>folder</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>true</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>package</id>
                <configuration>
                  <skipAssembly>${jars.only}</skipAssembly>
                  <formats>
                    <format>dir</format>
                  </formats>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For bin/fuzz. Only this profile has Jazzer on the class path. -->
      <id>fuzz</id>
      <properties>
        <fuzz.arguments/>
      </properties>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>fuzz</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-Xmx512m -XX:+EnableDynamicAgentLoading -cp %classpath com.code_intelligence.jazzer.Jazzer --target_class=dev.glomers.runner.fuzz.JazzerEntry --instrumentation_includes=dev.glomers.** ${fuzz.arguments}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
