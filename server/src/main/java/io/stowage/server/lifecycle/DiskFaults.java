package io.stowage.server.lifecycle;

import io.aeron.archive.client.ArchiveException;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.ErrorNumbers;
import java.io.File;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Recognises errors caused by the data directory's disk, and turns them into failures with a clear message.
 * Thread-safe.
 */
public final class DiskFaults {
    /** A failed write is attributed to a full disk if less than this is free. */
    public static final long FULL_BYTES = 4 << 20;

    private final Path directory;

    public DiskFaults(final Path directory) {
        this.directory = directory;
        ErrorNumbers.prepare();
    }

    /**
     * Wraps the error of a failed disk access in a fatal exception, whose message says whether the disk is read-only,
     * full or faulty.
     */
    public HostFailedException failure(final Throwable error) {
        if (isCausedBy(error, Errno.EROFS)) {
            return failure("is read-only; check the kernel log, then repair and remount the file system", error);
        }
        if (!isCausedBy(error, Errno.EIO) && (isOutOfSpace(error) || isFull())) {
            return failure("is full; free space on it", error);
        }
        return failure("failed (" + chain(error).toList().getLast() + "); check the disk and the kernel log", error);
    }

    /** Returns the disk failure that caused an arbitrary error, or null if nothing points to the disk. */
    public @Nullable HostFailedException causeOf(final Throwable error) {
        final boolean isFileError = chain(error).anyMatch(each -> isFileError(each) || each instanceof InternalError);
        final boolean isReadOnly = isCausedBy(error, Errno.EROFS) && !Files.isWritable(directory);
        return isReadOnly || isCausedBy(error, Errno.EIO) || isArchiveFull(error) || (isFileError && isFull())
                ? failure(error)
                : null;
    }

    /**
     * Returns a handler that forwards all errors to {@code errors}, but turns disk errors into fatal ones, which stop
     * the server. After a failed write or flush, Aeron's archive and consensus module would otherwise abandon the
     * recording and retry elections forever.
     */
    public ErrorHandler escalatingTo(final ErrorHandler errors) {
        return error -> errors.onError(
                isArchiveFull(error) || isRecordingError(error) || chain(error).anyMatch(DiskFaults::isFileError)
                        ? failure(error)
                        : error);
    }

    public boolean isFull() {
        final File file = directory.toFile();
        return file.getTotalSpace() > 0 && file.getUsableSpace() < FULL_BYTES;
    }

    private HostFailedException failure(final String what, final Throwable error) {
        return new HostFailedException("the disk of " + directory + ' ' + what, error);
    }

    /**
     * Returns whether an error's class is exactly {@link IOException} or {@link FileSystemException}. Other subclasses
     * are excluded: they are network errors, or a missing file because a peer requested a part of the log that was just
     * deleted.
     */
    private static boolean isFileError(final Throwable error) {
        return error.getClass() == IOException.class || error.getClass() == FileSystemException.class;
    }

    private static boolean isRecordingError(final Throwable error) {
        // An interrupt closes the file, which is no fault of the disk.
        return chain(error).noneMatch(ClosedByInterruptException.class::isInstance)
                && Arrays.stream(error.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals("io.aeron.archive.RecordingWriter"));
    }

    private static boolean isOutOfSpace(final Throwable error) {
        return isArchiveFull(error) || isCausedBy(error, Errno.ENOSPC);
    }

    private static boolean isArchiveFull(final Throwable error) {
        return chain(error)
                .anyMatch(each -> each instanceof ArchiveException refused
                        && refused.errorCode() == ArchiveException.STORAGE_SPACE);
    }

    /** An error that has passed from one of Aeron's components to another has its cause only as text. */
    private static boolean isCausedBy(final Throwable error, final Errno errno) {
        final Throwable root = chain(error).toList().getLast();
        return ErrorNumbers.is(error, errno)
                || (!(root instanceof IOException) && ErrorNumbers.isQuotedIn(root.getMessage(), errno));
    }

    private static Stream<Throwable> chain(final Throwable error) {
        final Throwable cause = error.getCause();
        return cause == null ? Stream.of(error) : Stream.concat(Stream.of(error), chain(cause));
    }
}
