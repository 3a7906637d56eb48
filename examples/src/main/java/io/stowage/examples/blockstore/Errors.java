package io.stowage.examples.blockstore;

/**
 * Error handling for the volume service and the storage daemon. A process that runs out of memory halts, because it may
 * have lost any thread and would only appear to be alive.
 */
final class Errors {
    private Errors() {}

    /** Installs a handler that prints uncaught exceptions, and halts the process if a thread runs out of memory. */
    static void installUncaughtHandler() {
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> {
            haltIfOutOfMemory(error);
            error.printStackTrace();
        });
    }

    /** Prints the error of an operation that will be retried. Halts instead if memory ran out. */
    static void report(final Throwable error) {
        haltIfOutOfMemory(error);
        System.err.println(error.getMessage());
    }

    /**
     * Halts the process if the error or any of its causes is an {@link OutOfMemoryError}. Causes matter because futures
     * wrap the error.
     */
    static void haltIfOutOfMemory(final Throwable error) {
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
