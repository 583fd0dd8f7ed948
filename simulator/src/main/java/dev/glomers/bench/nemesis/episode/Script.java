package dev.glomers.bench.nemesis.episode;

import java.util.function.Supplier;

/** Something that the nemesis does or waits for, and that takes time. */
@FunctionalInterface
interface Script {
    Script NOTHING = Runnable::run;

    /** @param done runs once when the script is over, unless the test ends first */
    void play(Runnable done);

    default Script then(Script next) {
        return done -> play(() -> next.play(done));
    }

    /** Chooses the next script only when this one is over, from the state of the test at that time. */
    default Script thenChoose(Supplier<Script> next) {
        return then(done -> next.get().play(done));
    }

    default Script thenRun(Runnable task) {
        return then(done -> {
            task.run();
            done.run();
        });
    }
}
