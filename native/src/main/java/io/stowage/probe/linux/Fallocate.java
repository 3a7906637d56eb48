package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Preallocates disk blocks for a file with {@code fallocate(2)}. Thread-safe. */
public final class Fallocate {
    // int fallocate(int fd, int mode, off_t offset, off_t length)
    private static final MethodHandle FALLOCATE =
            Libc.downcall("fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));

    private Fallocate() {}

    /**
     * Allocates blocks for the first {@code lengthBytes} of a file, so that writing them cannot run out of space. A
     * shorter file is extended with zeros; existing data is kept.
     *
     * @param lengthBytes more than 0
     * @throws IOException if the call fails; with {@link Errno#EOPNOTSUPP} if the file system does not support it
     */
    public static void allocate(final OpenFile file, final long lengthBytes) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment callState = CallState.allocate(arena);
            final int result = (int) FALLOCATE.invokeExact(callState, file.descriptor(), 0, 0L, lengthBytes);
            if (result < 0) {
                throw new SystemCallException("fallocate " + file, CallState.errno(callState));
            }
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }
}
