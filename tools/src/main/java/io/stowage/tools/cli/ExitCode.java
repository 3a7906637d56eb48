package io.stowage.tools.cli;

/** The exit codes of the {@code stowage} command. */
public final class ExitCode {
    /** The command succeeded. */
    public static final int OK = 0;

    /** The command failed, and printed the reason as one line on standard error. */
    public static final int FAILED = 1;

    /** The command line is wrong; nothing was done. */
    public static final int USAGE = 2;

    /** The cluster is serving, but some of its members are unavailable. */
    public static final int DEGRADED = 3;

    /** The result of a check, such as {@code node may-stop}, is "no". */
    public static final int NO = 4;

    /** The server lacks the information to decide a check. */
    public static final int NOT_KNOWN = 5;

    private ExitCode() {}
}
