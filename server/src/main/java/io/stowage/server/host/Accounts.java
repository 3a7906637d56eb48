package io.stowage.server.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the user accounts of this machine, from a file in the format of {@code /etc/passwd}. */
final class Accounts {
    /** Matches a line of {@code /etc/passwd}, and captures the user ID and the shell. */
    private static final Pattern LINE = Pattern.compile("[^:#]+:[^:]*:(\\d{1,10}):[^:]*:[^:]*:[^:]*:([^:]*)");

    private static final Pattern NO_SHELL = Pattern.compile(".*/(nologin|false)");

    /** The lowest user ID of a regular account. Lower ones belong to root and to service accounts. */
    private static final long FIRST_USER_ID = 1_000;

    private static final long NOBODY = 65_534;

    private Accounts() {}

    /** Returns the number of non-system accounts with a login shell, or 0 if the file cannot be read. */
    static int countUsers(final Path file) {
        try {
            // Only ASCII matters here, and every byte is valid in ISO 8859-1.
            return (int) Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .filter(account -> !NO_SHELL.matcher(account.group(2)).matches())
                    .map(account -> Long.valueOf(account.group(1)))
                    .filter(id -> id >= FIRST_USER_ID && id != NOBODY)
                    .distinct()
                    .count();
        } catch (final IOException unreadable) {
            return 0;
        }
    }
}
