package io.stowage.codecs.wire;

import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.nio.file.Path;
import java.util.Objects;

/** Describes failed file operations. For the most common failures, the JDK's own message is only the path. */
public final class FileErrors {
    /** Why a file with invalid bytes cannot be read, and the remedy. */
    public static final String NOT_TEXT = "it is not UTF-8 text; save it as UTF-8";

    private FileErrors() {}

    /** Returns the message of any failure, and adds the cause if the message has only a path. */
    public static String describe(final Throwable failure) {
        final Throwable cause = failure.getCause();
        if (failure instanceof UncheckedIOException
                && cause != null
                && cause.toString().equals(failure.getMessage())) {
            return describe(cause);
        }
        if (failure instanceof CharacterCodingException) {
            return NOT_TEXT;
        }
        if (failure instanceof FileSystemException failed && failed.getReason() == null) {
            return failed.getMessage() + ": " + reason(failed);
        }
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }

    /** Like {@link #describe(Throwable)}, but does not repeat the path that the caller's message has named. */
    public static String describe(final Throwable failure, final Path named) {
        return failure instanceof FileSystemException failed
                        && named.toString().equals(failed.getFile())
                        && failed.getOtherFile() == null
                ? Objects.requireNonNullElse(failed.getReason(), reason(failed))
                : describe(failure);
    }

    private static String reason(final FileSystemException failure) {
        return switch (failure) {
            case AccessDeniedException e -> "permission denied";
            case NoSuchFileException e -> "no such file or directory";
            case FileAlreadyExistsException e -> "file exists";
            case NotDirectoryException e -> "not a directory";
            case DirectoryNotEmptyException e -> "directory not empty";
            case NotLinkException e -> "not a symbolic link";
            case FileSystemLoopException e -> "symbolic links form a loop";
            default -> failure.getClass().getSimpleName();
        };
    }
}
