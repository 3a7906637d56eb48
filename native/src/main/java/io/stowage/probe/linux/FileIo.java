package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Calls {@code pread(2)}, {@code pwrite(2)} and {@code fdatasync(2)} on one open file, without allocating. It never
 * closes the file. Not thread-safe.
 */
public final class FileIo {
    // ssize_t pread(int fd, void *buffer, size_t count, off_t offset)
    private static final MethodHandle PREAD =
            Libc.downcall("pread", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG));
    // ssize_t pwrite(int fd, const void *buffer, size_t count, off_t offset)
    private static final MethodHandle PWRITE =
            Libc.downcall("pwrite", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG));
    // int fdatasync(int fd)
    private static final MethodHandle FDATASYNC = Libc.downcall("fdatasync", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private final OpenFile file;
    private final MemorySegment callState;

    /**
     * Prepares for I/O on a file.
     *
     * @param arena must be accessible to the calling thread, and outlive this object
     */
    public FileIo(final OpenFile file, final Arena arena) {
        this.file = file;
        callState = CallState.allocate(arena);
    }

    /**
     * Reads into a buffer with one {@code pread}, retried only if interrupted.
     *
     * @param buffer native memory; aligned as reported by {@link Statx} if the file is open with
     *     {@link OpenFlags#DIRECT}
     * @return the bytes read, which may be fewer than the buffer's size, as at the end of the file
     */
    public long read(final MemorySegment buffer, final long offsetBytes) throws IOException {
        try {
            long result;
            do {
                result = (long) PREAD.invokeExact(callState, file.descriptor(), buffer, buffer.byteSize(), offsetBytes);
            } while (interrupted(result));
            return checked("pread ", result);
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }

    /**
     * Writes from a buffer with one {@code pwrite}, retried only if interrupted.
     *
     * @param buffer native memory; aligned as reported by {@link Statx} if the file is open with
     *     {@link OpenFlags#DIRECT}
     * @return the bytes written, which may be fewer than the buffer's size, as when the file system fills up
     */
    public long write(final MemorySegment buffer, final long offsetBytes) throws IOException {
        try {
            long result;
            do {
                result =
                        (long) PWRITE.invokeExact(callState, file.descriptor(), buffer, buffer.byteSize(), offsetBytes);
            } while (interrupted(result));
            return checked("pwrite ", result);
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }

    /** Flushes the file's data, and the metadata needed to read it back, to the device. */
    public void syncData() throws IOException {
        try {
            checked("fdatasync ", (int) FDATASYNC.invokeExact(callState, file.descriptor()));
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }

    private boolean interrupted(final long result) {
        return result < 0 && CallState.errno(callState) == Errno.EINTR.code();
    }

    private long checked(final String call, final long result) throws SystemCallException {
        if (result < 0) {
            throw new SystemCallException(call + file, CallState.errno(callState));
        }
        return result;
    }
}
