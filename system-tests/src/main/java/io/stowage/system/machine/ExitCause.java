package io.stowage.system.machine;

import java.util.Set;
import java.util.regex.Pattern;

/** An injected reason for a member to exit, with a pattern that the member's error message must match. */
public enum ExitCause {
    STALL("stall|pause|slow|timeout|timed out"),
    FULL_DISK("full|space"),
    /** A flush that is under way when the file system aborts fails with EIO. */
    READ_ONLY_DISK("read-only|disk of .* failed .*Input/output error"),
    SHARED_MEMORY("shared memory|/dev/shm"),
    FOREIGN_DIRECTORY("a majority of the members belongs to .* is the wrong data directory"),
    DAMAGE("damaged|fetches the state"),
    DNS("resolve|DNS");

    private static final Pattern ERROR_LINE = Pattern.compile("stowage: \\S.*");
    private static final Pattern UNEXPLAINED = Pattern.compile("\\bnull\\b|(Exception|Error|:)\\s*$|internal error");

    private final Pattern pattern;

    ExitCause(final String pattern) {
        this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
    }

    /**
     * Returns whether {@code lastLine}, the last output of a member that exited, is an error message that states a
     * cause. Unless {@code injected} is empty, it must also match one of those causes.
     */
    static boolean isNamed(final String lastLine, final Set<ExitCause> injected) {
        return ERROR_LINE.matcher(lastLine).matches()
                && !UNEXPLAINED.matcher(lastLine).find()
                && (injected.isEmpty()
                        || injected.stream()
                                .anyMatch(
                                        cause -> cause.pattern.matcher(lastLine).find()));
    }
}
