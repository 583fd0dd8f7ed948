package dev.glomers.runner.combinations;

/**
 * The phases in which SIGTERM stops a run. A build waits for the signal. A node cannot, because in virtual time it would
 * miss its deadlines, and whatever it waited for would count as one of its inputs. So the signal follows an event, and the
 * later events tell whether it came in time.
 */
enum Interruption {
    UNINTERRUPTED {
        @Override
        boolean isDue(Events events, Workspace workspace) {
            return false;
        }
    },
    IN_BUILD {
        @Override
        boolean isDue(Events events, Workspace workspace) {
            return workspace.isBuildWaiting();
        }
    },
    /** In the last test, so that the others have their results. */
    IN_TESTS {
        @Override
        boolean isDue(Events events, Workspace workspace) {
            return events.count("cell-began") >= events.planned();
        }

        @Override
        boolean cameInTime(Events events) {
            return events.verdicts() < events.planned();
        }
    },
    /** When only searches are left. */
    IN_SEARCH {
        @Override
        boolean isDue(Events events, Workspace workspace) {
            return events.count("race-search-began") > 0 && events.verdicts() >= events.planned();
        }

        @Override
        boolean cameInTime(Events events) {
            return events.count("race-search-ended") < events.count("race-search-began");
        }
    };

    abstract boolean isDue(Events events, Workspace workspace);

    /** Whether a run that got the signal has left work of this phase undone. */
    boolean cameInTime(Events events) {
        return true;
    }
}
