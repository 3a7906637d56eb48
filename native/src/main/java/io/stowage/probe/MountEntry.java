package io.stowage.probe;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of {@code /proc/self/mountinfo}; see {@code Documentation/filesystems/proc.rst}, 3.5:
 *
 * <pre>
 *  36 35 98:0 /mnt1 /mnt2 rw,noatime master:1 - ext3 /dev/root rw,errors=continue
 *  (1)(2)(3)   (4)   (5)      (6)      (7)   (8) (9)   (10)         (11)
 * </pre>
 *
 * @param id (1) the mount ID, which is the {@code stx_mnt_id} of its files
 * @param deviceNumber (3) {@code major:minor}
 * @param root (4) the directory of the file system that is mounted
 * @param mountPoint (5)
 * @param type (9)
 * @param source (10)
 * @param readOnly whether the mount's options (6) or the file system's options (11) say so
 * @param options (11), still escaped
 */
record MountEntry(
        long id,
        String deviceNumber,
        String root,
        String mountPoint,
        String type,
        String source,
        boolean readOnly,
        String options) {
    private static final int OPTIONS_INDEX = 5;
    private static final String SEPARATOR = "-";
    private static final Set<String> READ_ONLY = Set.of("ro", "emergency_ro");
    private static final Pattern OCTAL = Pattern.compile("\\\\([01][0-7]{2})");

    /** Parses a line. Returns empty if it is malformed. */
    static Optional<MountEntry> parse(final String line) {
        final List<String> fields = Arrays.asList(line.split(" ", -1));
        // The optional fields (7) end at the separator. Start after (6), because an earlier field may also be "-".
        int separator = OPTIONS_INDEX + 1;
        while (separator < fields.size() && !fields.get(separator).equals(SEPARATOR)) {
            separator++;
        }
        if (separator + 3 >= fields.size()) {
            return Optional.empty();
        }
        final long id;
        try {
            id = Long.parseLong(fields.get(0));
        } catch (final NumberFormatException e) {
            return Optional.empty();
        }
        return Optional.of(new MountEntry(
                id,
                fields.get(2),
                unescaped(fields.get(3)),
                unescaped(fields.get(4)),
                fields.get(separator + 1),
                unescaped(fields.get(separator + 2)),
                hasReadOnly(fields.get(OPTIONS_INDEX)) || hasReadOnly(fields.get(separator + 3)),
                fields.get(separator + 3)));
    }

    /** Returns the value of one of the file system's options. */
    Optional<String> option(final String name) {
        return Arrays.stream(options.split(",", -1))
                .filter(option -> option.startsWith(name + '='))
                .map(option -> unescaped(option.substring(name.length() + 1)))
                .findFirst();
    }

    /** From Linux 6.15 on, ext4 keeps "rw" after an error, and adds "emergency_ro". */
    static boolean hasReadOnly(final String options) {
        return Arrays.stream(options.split(",", -1)).anyMatch(READ_ONLY::contains);
    }

    // Decodes octal escapes: the kernel writes space, tab, line feed and backslash as \040, \011, \012 and \134.
    static String unescaped(final String text) {
        return OCTAL.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(Character.toString((char) Integer.parseInt(match.group(1), 8))));
    }
}
