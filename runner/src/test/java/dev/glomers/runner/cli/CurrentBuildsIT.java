package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.programs.jvm.JavaSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test runs the program of its own sources and variables, whatever was built before. Nothing else ends reuse. */
final class CurrentBuildsIT {
    private static final String RUN = "\"$GLOMERS\" run own.yaml --no-shrink";
    private static final String REUSED = "Ran no test";

    private GitProject project = new GitProject(Path.of(""));

    @BeforeEach
    void createProject(@TempDir Path machine) throws IOException, InterruptedException {
        project = GitProject.in(machine);
    }

    private void write(String name, String text) throws IOException {
        new JavaSamples(project.directory()).write(name, text);
    }

    private void experiment(String node) throws IOException {
        write("own.yaml", """
                question: Does the node echo?
                workload: echo
                options: {node-count: 1, rate: 5, time-limit: 1}
                race-tests: false
                """ + node + "\n");
    }

    private String fails(String script) throws IOException, InterruptedException {
        return project.start(script).expect(1).replaceAll("\\s+", " ");
    }

    /** Its node is right if the build has the variable {@code ANSWER=True} or {@code ANSWER=1}. */
    private void writeMakefile() throws IOException {
        needs(Need.program("make"));
        write("Makefile", """
                out/node: out/text | out
                \tcp out/text $@ && chmod +x $@ && echo >>../builds
                out/text: node.py | out
                \tsed 's/^from library.*/IS_RIGHT = $(ANSWER)/' node.py >$@
                out:
                \tmkdir out
                """);
    }

    @Test
    @Tag("short")
    void eachValueOfAnAxisGetsItsOwnProgramFromAnOrdinaryMakefile() throws Exception {
        writeMakefile();
        experiment("node: {build: make, command: [./out/node]}\nmatrix: {env.ANSWER: ['1', '0']}");

        String said = fails(RUN);

        assertTrue(said.contains("With ANSWER=0, the only test fails.") && said.contains("1 of 2 tests meet"), said);
    }

    @Test
    void theFlagBuildGetsEachValueOfAnAxisToo() throws Exception {
        writeMakefile();
        experiment("node: {cwd: ., command: [./out/node]}\nmatrix: {env.ANSWER: ['1', '0']}");

        String said = fails("ANSWER=1 " + RUN + " --build make");

        assertTrue(said.contains("1 of 2 tests meet"), said);
    }

    @Test
    void makeBuildsAgainForAnExportedVariableOrOnRequestButNotForAnotherTerminal() throws Exception {
        writeMakefile();
        experiment("node: {build: make, command: [./out/node]}");
        Path builds = project.machine().resolve("builds");
        project.shell("ANSWER=True " + RUN);

        String again = project.shell(
                "cd library && ANSWER=True TERM=other " + RUN.replace("own", "../own") + " --results ../results");
        assertTrue(again.contains(REUSED), again);
        assertEquals(1, Files.readAllLines(builds).size());

        project.shell("ANSWER=True " + RUN + " --fresh");
        assertEquals(2, Files.readAllLines(builds).size());
        fails("ANSWER=False " + RUN);
        // The user builds by hand, between two runs with equal variables.
        fails("make -W node.py ANSWER=True && ANSWER=False " + RUN);
    }

    @Test
    void aProgramThatTheUserHasCompiledByHandIsCompiledAgainAndOtherFilesKeepTheirTimes() throws Exception {
        needs(Need.program("make"), Need.program("cc"));
        write("start.c", "#include <unistd.h>\nint main(void) { return execl(NODE, NODE, NULL); }\n");
        write("Makefile", "CFLAGS = -DNODE='\"$(TARGET)\"'\nstart: start.o\n");
        experiment("node: {build: make, command: [./start]}");
        project.shell("git -C library checkout -q HEAD~1 && make TARGET=./node.py && cp /bin/sh tool");
        long before = project.directory().resolve("tool").toFile().lastModified();

        fails("TARGET=/bin/false " + RUN);

        assertEquals(before, project.directory().resolve("tool").toFile().lastModified());
    }

    @Test
    void mavenBuildsAgainForAnExportedVariableOrOnRequestAndANewJarIsReused() throws Exception {
        needs(Need.program("mvn"));
        write("java/pom.xml", """
                <project>
                  <modelVersion>4.0.0</modelVersion><groupId>sample</groupId><artifactId>node</artifactId><version>1</version>
                  <properties>
                    <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                  </properties>
                  <build><resources><resource>
                    <directory>src/main/resources</directory><filtering>true</filtering>
                  </resource></resources></build>
                </project>
                """);
        write("java/src/main/resources/greeting", "${env.GREETING}");
        String greeting = "new java.util.Scanner(Echo.class.getResourceAsStream(\"/greeting\")).next()";
        write(
                "java/src/main/java/Echo.java",
                JavaSamples.echo().replace("in.nextLine()", "in.nextLine().replace(\"Please\", " + greeting + ")"));
        experiment("node: ./java");
        String right = "GREETING=Please " + RUN;
        project.shell(right);

        String rebuilt = project.shell("echo text >java/README && " + right);
        assertTrue(rebuilt.contains("Building") && rebuilt.contains(REUSED), rebuilt);
        assertFalse(project.shell("TERM=other " + right).contains("Building"));
        assertTrue(project.shell(right + " --fresh").contains("Building"));
        fails("GREETING=Never " + RUN);
    }

    @Test
    void withoutItsToolAProgramThatIsOlderThanItsSourceRunsOnlyIfItIsNamed() throws Exception {
        needs(Need.program("cc"));
        write("solution/go.mod", "module echo\n");
        write("solution/main.go", "package main\n");
        write("start.c", """
                #include <unistd.h>
                const char *fields = "echo_ok msg_id in_reply_to";
                int main(void) { return execl(NODE, NODE, NULL); }
                """);
        project.shell(
                "git -C library checkout -q HEAD~1 && cc -DNODE=\"\\\"$PWD/node.py\\\"\" -o solution/echo start.c");
        project.shell("touch -t 202001010000 solution/echo");

        experiment("node: {command: ./solution, build: auto, env: {PATH: /nowhere}}");
        String said = fails(RUN);
        assertTrue(said.contains("which is older than") && said.contains("install go"), said);
        experiment("node: ./solution/echo");
        project.shell(RUN);
    }

    private void commitRightAndWrongCrate() throws IOException, InterruptedException {
        needs(Need.program("cargo"));
        write("Cargo.toml", "[package]\nname = 'start'\nversion = '0.1.0'\n");
        write("src/main.rs", """
                use std::os::unix::process::CommandExt;
                fn main() { let _ = std::process::Command::new("./node.py").exec(); } // echo_ok in_reply_to
                """);
        project.shell("""
                git -C library checkout -q HEAD~1 && git add . && git commit -qm right
                sed s,./node.py,/bin/false, src/main.rs >wrong.rs && cp wrong.rs src/main.rs && git commit -qam wrong
                """);
    }

    @Test
    @Tag("long")
    void cargoRunsNeitherAnotherCommitNorTheSourceThatAnOlderOneHasReplaced() throws Exception {
        commitRightAndWrongCrate();
        experiment("node: {command: ./.glomers/start, cwd: ., build: auto}");
        String run = "CARGO_TARGET_DIR=\"$PWD/../shared\" " + RUN;

        project.shell(run + " --revision HEAD~1");
        fails(run);
        project.shell("git checkout -q HEAD~1 src && " + run);
        String again = project.shell("echo text >README && git add README && git commit -qm text && " + run);
        assertTrue(again.contains(REUSED), again);
        fails("mv wrong.rs src/main.rs && " + run);
    }

    @Test
    @Tag("long")
    void aScriptWithASharedDirectoryOfCargoRunsNoOtherCommit() throws Exception {
        commitRightAndWrongCrate();
        experiment("node: {command: ./start, build: 'cargo build && cp $CARGO_TARGET_DIR/debug/start .'}");
        String run = "CARGO_TARGET_DIR=\"$PWD/../shared\" " + RUN;

        project.shell(run + " --revision HEAD~1");
        fails(run);
    }

    @Test
    void aCommitThatChangesOnlyTheReadmeLeavesTheProgramOfGoBuildAsItWas() throws Exception {
        needs(Need.GO);
        FileUtils.copyDirectory(
                Path.of("src/test/resources/tagged-go").toFile(),
                project.directory().toFile());
        experiment("node: {command: [./echo], build: go build}");
        // The user's own flags must still apply.
        String run = "GOCACHE=\"$(XDG_CACHE_HOME= go env GOCACHE)\" GOFLAGS=-tags=right " + RUN;
        project.shell("git add . && git commit -qm go && " + run);

        String again = project.shell("echo text >README && git add README && git commit -qm text && " + run);

        assertTrue(again.contains(REUSED), again);
    }
}
