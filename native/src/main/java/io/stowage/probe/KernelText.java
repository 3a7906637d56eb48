package io.stowage.probe;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the small text files of procfs and sysfs, each of which holds one value. */
final class KernelText {
    private KernelText() {}

    /** Reads a file's trimmed text. The reading is unavailable if the file is blank or unreadable. */
    static Reading<String> text(final Path file) {
        return possiblyBlank(file)
                .flatMap(text -> text.isEmpty() ? Reading.unavailable(file + ": empty") : Reading.measured(text));
    }

    /** Reads a file's trimmed text, which may be empty. */
    static Reading<String> possiblyBlank(final Path file) {
        return ReadingSource.readingOf(() -> contentOf(file).strip());
    }

    /** Reads a file that holds one decimal integer. */
    static Reading<Long> number(final Path file) {
        return text(file).flatMap(text -> {
            try {
                return Reading.measured(Long.parseLong(text));
            } catch (final NumberFormatException e) {
                return Reading.unavailable(file + ": '" + text + "' is no number");
            }
        });
    }

    /** Reads a file that holds 0 or 1 as a boolean. */
    static Reading<Boolean> flag(final Path file) {
        return number(file)
                .flatMap(number -> number == 0 || number == 1
                        ? Reading.measured(number == 1)
                        : Reading.unavailable(file + ": '" + number + "' is neither 0 nor 1"));
    }

    /** Reads a whole procfs or sysfs file. Drivers may return any bytes, so invalid UTF-8 is replaced. */
    static String contentOf(final Path file) throws IOException {
        // Buffered, because the kernel returns a sysctl's value only to the first read, however short that read is.
        try (InputStream content = new BufferedInputStream(Files.newInputStream(file))) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            // An error from a driver does not include the file's name.
            final String reason = ReadingSource.reasonOf(e);
            throw reason.contains(file.toString()) ? e : new IOException(file + ": " + reason, e);
        }
    }
}
