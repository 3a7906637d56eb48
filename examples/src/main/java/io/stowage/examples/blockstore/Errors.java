package io.stowage.examples.blockstore;

/** What both programs do with errors. One that is out of memory ends: it may have lost any thread, and would only seem alive. */
final class Errors {
    private Errors() {}

    /** From now on, a thread that runs out of memory ends the process. */
    static void watchThreads() {
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> {
            endIfOutOfMemory(error);
            error.printStackTrace();
        });
    }

    /** For what is tried again. */
    static void tell(final Throwable error) {
        endIfOutOfMemory(error);
        System.err.println(error.getMessage());
    }

    /** Futures catch it too, and hand it on as a cause. */
    static void endIfOutOfMemory(final Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                try {
                    System.err.println(cause);
                } finally {
                    Runtime.getRuntime().halt(3);
                }
            }
        }
    }
}
