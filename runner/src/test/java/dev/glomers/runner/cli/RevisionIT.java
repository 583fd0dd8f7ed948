package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A revision is checked out with its submodules, and the user's repository stays as it is. */
final class RevisionIT {
    private static final String RUN = "\"$GLOMERS\" run echo.yaml --no-shrink";
    private static final String RUN_RIGHT_COMMIT = RUN + " --revision HEAD~1";

    private GitProject project = new GitProject(Path.of(""));

    @BeforeEach
    void createProject(@TempDir Path machine) throws IOException, InterruptedException {
        project = GitProject.in(machine);
    }

    private String runWithoutChanges(int exitCode, String script) throws IOException, InterruptedException {
        SortedMap<String, String> before = project.files();
        // Each run updates the archive's two indexes.
        before.keySet().removeIf(name -> name.equals("results/index.html") || name.startsWith("results/.known/"));
        String said = project.start(script).expect(exitCode);
        assertEquals(List.of(), project.changesSince(before), said);
        return said.replaceAll("\\s+", " ");
    }

    @Test
    void aSubmoduleHasItsRecordedCommitWhateverTheSettingsSay() throws Exception {
        project.shell("""
                git config --global submodule.recurse true
                git sparse-checkout set --no-cone /echo.yaml /node.py /.gitmodules
                """);

        runWithoutChanges(0, RUN_RIGHT_COMMIT);
        runWithoutChanges(1, RUN + " --revision HEAD");
    }

    @ParameterizedTest
    @ValueSource(strings = {"git mv library moved", "git submodule deinit -q library && git rm -q library"})
    void aSubmoduleIsFoundAfterItHasLeftItsPlace(String change) throws Exception {
        project.shell(change + " && git commit -qam later");

        runWithoutChanges(0, RUN + " --revision HEAD~2");
    }

    @Test
    void aSubmoduleOfASubmoduleIsCheckedOutInALinkedWorktree() throws Exception {
        project.shell("""
                git init -q ../inner
                (cd ../inner && echo 'IS_RIGHT = True' >answer.py && git add . && git commit -qm inner)
                cd library
                git submodule add -q "$PWD/../../inner" inner
                echo 'from .inner.answer import IS_RIGHT' >answer.py
                git commit -qam nested
                cd ..
                git commit -qam nested
                git worktree add -q ../linked
                """);

        runWithoutChanges(0, "cd ../linked && " + RUN + " --revision HEAD");
    }

    @Test
    void aSubmoduleThatWasNeverDownloadedIsNamed() throws Exception {
        project.shell("git submodule deinit -q library && rm -rf .git/modules");

        String said = runWithoutChanges(1, RUN_RIGHT_COMMIT);

        assertTrue(said.contains("the submodule " + project.directory().resolve("library") + " lacks"), said);
    }

    @Test
    void aPartialCloneIsNotFilledButTheAdviceFillsIt() throws Exception {
        project.shell("""
                echo '# edited' >>node.py && git commit -qam edited
                git clone -q --bare . ../origin
                git -C ../origin config uploadpack.allowFilter true
                git clone -q --filter=blob:none "file://$PWD/../origin" ../partial
                mv .git/modules ../partial/.git/
                rm -rf .git && mv ../partial/.git .
                """);

        String said = runWithoutChanges(1, RUN + " --revision HEAD~2");
        Matcher advice = Pattern.compile("git -C \\S+ archive \\w+ >/dev/null").matcher(said);
        assertTrue(advice.find(), said);
        project.shell(advice.group());

        runWithoutChanges(0, RUN + " --revision HEAD~2");
    }

    @Test
    void noHookFilterOrMonitorRuns() throws Exception {
        project.shell("""
                printf '#!/bin/sh\\ntouch %s/.git/was-run\\n' "$PWD" >../hook
                printf '#!/bin/sh\\n%s/../hook\\ncat\\n' "$PWD" >../filter
                chmod +x ../hook ../filter
                echo '*.py filter=outer' >.gitattributes && git add .gitattributes && git commit -qm filtered
                echo '*.py filter=inner' >.git/modules/library/info/attributes
                git -C library config filter.inner.clean "$PWD/../filter"
                mkdir ../hooks && cp ../hook ../hooks/post-index-change
                git config --global core.hooksPath "$PWD/../hooks"
                git config --global core.fsmonitor "$PWD/../hook"
                git config --global filter.outer.clean "$PWD/../filter"
                git config --global filter.outer.smudge "$PWD/../filter"
                git config --global filter.outer.required true
                """);
        project.touchFiles();

        String said = runWithoutChanges(1, RUN + " --revision HEAD");

        assertTrue(said.contains("the git filter outer does not run for a revision, so node.py"), said);
    }

    @Test
    void theVariablesOfAHookLeadNeitherGitNorTheBuildToTheRepository() throws Exception {
        project.touchFiles();

        runWithoutChanges(0, """
                export GIT_DIR="$PWD/.git" GIT_WORK_TREE="$PWD" GIT_INDEX_FILE="$PWD/.git/index" GIT_LITERAL_PATHSPECS=1
                export GIT_CONFIG_PARAMETERS="'submodule.recurse=true'"
                """ + RUN_RIGHT_COMMIT + " --build 'git tag built || true'");
    }

    @Test
    void aFileInLfsHasItsContent() throws Exception {
        needs(Need.program("git-lfs"));
        project.shell("""
                git lfs install
                git -C library checkout -q HEAD~1
                git lfs track node.py && git add --renormalize . && git add . && git commit -qm large
                git show HEAD:node.py | grep -q '^oid '
                """);
        project.touchFiles();

        runWithoutChanges(0, RUN + " --revision HEAD");
    }

    @Test
    void onlyAnEditMakesTheRecordedCommitDirty() throws Exception {
        String recorded = RUN + " --results ../$NAME >/dev/null || true; cat ../$NAME/*/*/run.json";
        project.touchFiles();
        String touched = runWithoutChanges(0, "NAME=touched; " + recorded);
        project.shell("echo '# edited' >>library/answer.py");
        String edited = runWithoutChanges(0, "NAME=edited; " + recorded);

        String commit = project.shell("git rev-parse HEAD").strip();
        assertTrue(touched.contains(commit), touched);
        assertFalse(touched.contains(commit + "-dirty"), touched);
        assertTrue(edited.contains(commit + "-dirty"), edited);
    }
}
