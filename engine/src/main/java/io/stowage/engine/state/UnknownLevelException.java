package io.stowage.engine.state;

/** A log is decided by rules that this program does not know: going on would give another state than the log's. */
public final class UnknownLevelException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * Names the version that can go on.
     *
     * @param release first version that knows it, as {@link RulesLevel#release}.
     */
    public UnknownLevelException(final int level, final int release) {
        super("this log is at feature level " + level + ", and this program knows levels up to " + RulesLevel.NEWEST
                + ": start Stowage " + RulesLevel.releaseText(release) + " or newer");
    }
}
