package dev.glomers.runner.combinations;

import java.io.IOException;
import java.util.List;

/** The ways to get the tests of an experiment run. In each, the first command may be interrupted. */
enum Way {
    WHOLE {
        @Override
        Outcome carryOut(Trial trial) throws IOException, InterruptedException {
            return trial.finish(trial.begin(List.of()), List.of());
        }
    },
    /** The experiment names a node that would fail, and {@code --node} replaces it. */
    NODE_FLAG {
        @Override
        Outcome carryOut(Trial trial) throws IOException, InterruptedException {
            List<String> flags = trial.replaceNodeByFlags();
            return trial.finish(trial.begin(flags), flags);
        }
    },
    /** The run begins with one repeat, and gets a second. */
    GROWN {
        @Override
        int repeats() {
            return 2;
        }

        @Override
        Outcome carryOut(Trial trial) throws IOException, InterruptedException {
            Outcome first = trial.begin(List.of());
            trial.changeFiles();
            return trial.resume(first, List.of(), List.of("--repeats", String.valueOf(repeats())));
        }
    },
    /** The same command follows a run that has ended, and finds its results in the archive. */
    AGAIN {
        @Override
        Outcome carryOut(Trial trial) throws IOException, InterruptedException {
            Outcome first = trial.begin(List.of());
            Outcome ended = first.isInterrupted() ? trial.resume(first, List.of(), List.of()) : first;
            trial.changeFiles();
            return trial.runAgain(ended);
        }
    },
    SHARDED {
        private static final List<String> FIRST = List.of("--shard", "1/2");
        private static final List<String> SECOND = List.of("--shard", "2/2");

        @Override
        Outcome carryOut(Trial trial) throws IOException, InterruptedException {
            Outcome first = trial.begin(FIRST);
            if (!first.isInterrupted()) {
                trial.changeFiles();
                return trial.merge(first, trial.runElsewhere(SECOND));
            }
            Outcome second = trial.runElsewhere(SECOND);
            trial.checkUnfinished(trial.merge(first, second));
            Outcome resumed = trial.finish(first, FIRST);
            return resumed.isRefusal() ? resumed : trial.merge(resumed, second);
        }
    };

    /** The repeats that the run has in the end. */
    int repeats() {
        return 1;
    }

    /** Returns the outcome of the last command. */
    abstract Outcome carryOut(Trial trial) throws IOException, InterruptedException;
}
