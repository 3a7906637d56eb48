package io.stowage.bench.harness;

/** A benchmark failure, with a one-line message for the user. */
public final class BenchException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for the user. */
    public BenchException(final String message) {
        super(message);
    }

    /** Creates an exception with a message for the user and a cause. */
    public BenchException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
