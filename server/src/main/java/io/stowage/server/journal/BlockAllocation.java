package io.stowage.server.journal;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Allocates and frees a file's disk blocks without writing them, using {@code fallocate(2)}. If the system or file
 * system lacks it, the methods do nothing and return false. The constants are from Linux's
 * {@code falloc.h} and {@code errno.h}.
 */
final class BlockAllocation {
    private static final int ALLOCATE = 0;
    private static final int KEEP_SIZE = 0x01;
    private static final int PUNCH_HOLE_AND_KEEP_SIZE = 0x02 | 0x01;
    private static final int ENOSPC = 28;
    private static final int EOPNOTSUPP = 95;

    private static final @Nullable MethodHandle FALLOCATE =
            NativeFile.find("fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));

    private BlockAllocation() {}

    /**
     * Allocates the blocks of a range, extending the file if necessary. Unwritten parts read as zeros.
     *
     * @return false if this is not supported.
     * @throws NoBlocksException if there is no space left.
     * @throws IOException if the file cannot be opened or the file system refuses, for example because of a quota.
     */
    static boolean allocate(final Path file, final long offset, final long length) throws IOException {
        return call(file, ALLOCATE, offset, length);
    }

    /**
     * Frees the blocks of a range by punching a hole, without changing the file's length.
     *
     * @return false if this is not supported.
     * @throws IOException if the file system fails.
     */
    static boolean free(final Path file, final long offset, final long length) throws IOException {
        return call(file, PUNCH_HOLE_AND_KEEP_SIZE, offset, length);
    }

    /**
     * Allocates disk blocks for the first {@code length} bytes of a file, even beyond its end, without changing the
     * file's length. Returns false if this is not supported, and throws if there is no space.
     */
    static boolean allocateBeyondEnd(final Path file, final long length) throws IOException {
        return call(file, KEEP_SIZE, 0, length);
    }

    /** The file system has no block left. */
    static final class NoBlocksException extends IOException {
        private static final long serialVersionUID = 1L;

        private NoBlocksException() {
            super("no space left on device");
        }
    }

    private static boolean call(final Path file, final int mode, final long offset, final long length)
            throws IOException {
        final MethodHandle function = FALLOCATE;
        if (function == null) {
            return false;
        }
        final int errno =
                NativeFile.call(file, (state, fd) -> (int) function.invokeExact(state, fd, mode, offset, length));
        return switch (errno) {
            case 0 -> true;
            case NativeFile.ENOSYS, EOPNOTSUPP -> false;
            case ENOSPC -> throw new NoBlocksException();
            default -> throw new IOException("fallocate of " + file + " failed with errno " + errno);
        };
    }
}
