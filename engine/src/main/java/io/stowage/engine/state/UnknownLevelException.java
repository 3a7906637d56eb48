package io.stowage.engine.state;

/**
 * Thrown when a log rises to a feature level that this build does not support. Continuing would produce a diverging
 * state.
 */
public final class UnknownLevelException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * Creates an exception that names the required version.
     *
     * @param release the first release that supports the level, as returned by {@link FeatureLevel#release}.
     */
    public UnknownLevelException(final int level, final int release) {
        super("this log is at feature level " + level + ", and this program knows levels up to " + FeatureLevel.NEWEST
                + ": start Stowage " + FeatureLevel.releaseText(release) + " or newer");
    }
}
