package io.stowage.probe;

import io.stowage.probe.linux.UnsupportedSystemException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** A measurement that may throw an {@link IOException}, which can be converted to an unavailable {@link Reading}. */
@FunctionalInterface
interface ReadingSource<T> {
    /**
     * Returns the measured value.
     *
     * @throws IOException with the reason why it is unavailable
     */
    T read() throws IOException;

    /** Runs a measurement, converting an {@link IOException} to an unavailable reading. */
    static <T> Reading<T> readingOf(final ReadingSource<T> source) {
        try {
            return Reading.measured(source.read());
        } catch (final IOException e) {
            return Reading.unavailable(reasonOf(e));
        }
    }

    /** Describes an exception in one line. The JDK's own messages often contain only a path. */
    static String reasonOf(final IOException failure) {
        return switch (failure) {
            case UnsupportedSystemException e -> String.valueOf(e.getMessage());
            case NoSuchFileException e -> e.getFile() + ": no such file or directory";
            case AccessDeniedException e -> e.getFile() + ": permission denied; give this user access or run as root";
            case NotDirectoryException e -> e.getFile() + ": not a directory";
            case FileSystemException e when e.getReason() == null -> e.getFile() + ": cannot be read";
            default -> {
                final String message = failure.getMessage();
                yield message == null ? failure.getClass().getSimpleName() : message;
            }
        };
    }
}
