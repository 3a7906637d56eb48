package io.stowage.tools.cli;

/** What the program ends with. */
public final class ExitCode {
    /** Done. */
    public static final int OK = 0;

    /** It failed; standard error says why in one line. */
    public static final int FAILED = 1;

    /** The command line is wrong; nothing was done. */
    public static final int USAGE = 2;

    /** Done: the cluster serves, and some of its members are not there. */
    public static final int DEGRADED = 3;

    /** A question was answered with no. */
    public static final int NO = 4;

    /** A question was asked whose answer the server cannot know. */
    public static final int NOT_KNOWN = 5;

    private ExitCode() {}
}
