package dev.glomers.runner.combinations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What is wrong with the node, in just one of its two configurations. */
enum Defect {
    SOUND,
    /** The second configuration is wrong from the beginning. */
    WRONG,
    /** The first configuration has a race. The manual promises a search only in the first test of a program. */
    RACE,
    /**
     * An edit between the halves of the run breaks the last configuration that the first half can have passed: the
     * second if the run grows, and otherwise the first. For a compiled node, it edits the source of the build.
     */
    EDITED_MAIN,
    EDITED_IMPORT,
    EDITED_DATA;

    boolean isEdit() {
        return this == EDITED_MAIN || this == EDITED_IMPORT || this == EDITED_DATA;
    }

    /** Whether the node is to fail in this configuration. */
    boolean breaks(Configuration configuration, Combination combination) {
        return this != SOUND && configuration.equals(brokenConfiguration(combination));
    }

    /** The marks that a {@link Program} with this defect reports. */
    String marks(Combination combination) {
        String mark = this == SOUND ? Program.SOUND : mark(combination);
        String data = this == EDITED_DATA ? mark : Program.SOUND;
        return "main=[%s] imported=[%s] data=[%s]"
                .formatted(
                        this == EDITED_IMPORT || this == EDITED_DATA ? Program.SOUND : mark,
                        this == EDITED_IMPORT ? mark : Program.SOUND,
                        combination.input() == Input.NO_DATA ? "" : data);
    }

    void plant(Combination combination, Workspace workspace) throws IOException, InterruptedException {
        if (this == SOUND) {
            return;
        }
        Form form = combination.form();
        if (this == EDITED_DATA) {
            Files.writeString(workspace.home().resolve(Input.FILE), mark(combination));
        } else {
            String name = this == EDITED_IMPORT ? form.program().importedFile : form.program().mainFile;
            Path file = workspace.home().resolve(form.sources()).resolve(name);
            Files.writeString(
                    file, Files.readString(file).replace('"' + Program.SOUND + '"', '"' + mark(combination) + '"'));
        }
        form.publish(workspace);
    }

    private String mark(Combination combination) {
        return (this == RACE ? "racy if " : "wrong if ")
                + brokenConfiguration(combination).setting();
    }

    private Configuration brokenConfiguration(Combination combination) {
        boolean isSecond = this == WRONG || (isEdit() && combination.way() == Way.GROWN);
        return combination.configurations().get(isSecond ? 1 : 0);
    }
}
