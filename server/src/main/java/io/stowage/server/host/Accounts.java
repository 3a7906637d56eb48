package io.stowage.server.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Who can log in to this machine, by a file like {@code /etc/passwd}. */
final class Accounts {
    /** Name, password, user id, group id, comment, home, shell. */
    private static final Pattern LINE = Pattern.compile("[^:#]+:[^:]*:(\\d{1,10}):[^:]*:[^:]*:[^:]*:([^:]*)");

    private static final Pattern NO_SHELL = Pattern.compile(".*/(nologin|false)");

    /** Below are root and the accounts of services. */
    private static final long FIRST_OF_PEOPLE = 1_000;

    private static final long NOBODY = 65_534;

    private Accounts() {}

    /** How many people have an account; 0 where the file cannot be read. */
    static int countPeople(final Path file) {
        try {
            // Only digits and ASCII matter, and no byte is wrong in this encoding.
            return (int) Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .filter(account -> !NO_SHELL.matcher(account.group(2)).matches())
                    .map(account -> Long.valueOf(account.group(1)))
                    .filter(id -> id >= FIRST_OF_PEOPLE && id != NOBODY)
                    .distinct()
                    .count();
        } catch (final IOException unreadable) {
            return 0;
        }
    }
}
