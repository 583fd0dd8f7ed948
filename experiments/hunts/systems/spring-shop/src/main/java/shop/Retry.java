package shop;

/** Repeats a call that has failed, as many clients of databases and services do. */
final class Retry {
    private static final int ATTEMPTS = 3;
    private static final long PAUSE_MS = 100;

    private Retry() {}

    static void run(Runnable call) throws InterruptedException {
        for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
            try {
                call.run();
                return;
            } catch (RuntimeException e) {
                Thread.sleep(PAUSE_MS);
            }
        }
        call.run();
    }
}
