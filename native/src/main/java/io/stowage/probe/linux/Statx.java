package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Calls {@code statx(2)} to find a path's mount, and a file's allocated space and direct I/O alignment. Thread-safe. */
public final class Statx {
    // int statx(int dirfd, const char *path, int flags, unsigned int mask, struct statx *buffer)
    private static final MethodHandle STATX =
            Libc.downcall("statx", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));

    private Statx() {}

    /**
     * The mount and file type of a path.
     *
     * @param mountId the mount's ID in {@code mountinfo}; empty before Linux 5.8
     * @param directory whether the path is a directory
     */
    public record Place(OptionalLong mountId, boolean directory) {}

    /**
     * The alignment that direct I/O on a file requires. Values are 0 if the file does not support direct I/O.
     *
     * @param memoryBytes the alignment of buffers
     * @param offsetBytes the alignment of offsets and lengths
     */
    public record DirectAlignment(int memoryBytes, int offsetBytes) {}

    /**
     * Finds the mount of a path. Follows symbolic links, but triggers no automount.
     *
     * @throws IOException if the call fails or the platform is not supported
     */
    public static Place placeOf(final Path path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment answer = call(
                    arena,
                    StatxLayout.AT_FDCWD,
                    path.toString(),
                    StatxLayout.AT_NO_AUTOMOUNT,
                    StatxLayout.STATX_TYPE | StatxLayout.STATX_MNT_ID,
                    path.toString());
            final int mode = answer.get(JAVA_SHORT, StatxLayout.STX_MODE_OFFSET);
            final OptionalLong mountId = filled(answer, StatxLayout.STATX_MNT_ID)
                    ? OptionalLong.of(answer.get(JAVA_LONG, StatxLayout.STX_MNT_ID_OFFSET))
                    : OptionalLong.empty();
            return new Place(mountId, (mode & StatxLayout.S_IFMT) == StatxLayout.S_IFDIR);
        }
    }

    /**
     * Returns the direct I/O alignment of a file; empty if the kernel (before Linux 6.1) or the file system does not
     * report it.
     *
     * @throws IOException if the call fails or the platform is not supported
     */
    public static Optional<DirectAlignment> directAlignmentOf(final OpenFile file) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment answer = call(
                    arena,
                    file.descriptor(),
                    "",
                    StatxLayout.AT_EMPTY_PATH,
                    StatxLayout.STATX_DIOALIGN,
                    file.toString());
            if (!filled(answer, StatxLayout.STATX_DIOALIGN)) {
                return Optional.empty();
            }
            return Optional.of(new DirectAlignment(
                    answer.get(JAVA_INT, StatxLayout.STX_DIO_MEM_ALIGN_OFFSET),
                    answer.get(JAVA_INT, StatxLayout.STX_DIO_OFFSET_ALIGN_OFFSET)));
        }
    }

    /**
     * The identity and allocated space of a file.
     *
     * @param mountId 0 if unknown, as before Linux 5.8
     */
    public record Inode(
            long device,
            long number,
            long mountId,
            long allocatedBytes,
            int links,
            boolean directory,
            boolean immutable) {
        /** Returns whether both are one file, possibly reached through different mounts. */
        public boolean isSameFile(final Inode other) {
            return device == other.device && number == other.number;
        }

        /** Returns whether both were reached through one mount. The subvolumes of a Btrfs mount have different devices. */
        public boolean isSameMount(final Inode other) {
            return mountId == 0 ? device == other.device : mountId == other.mountId;
        }
    }

    /** Reads inodes into reused native buffers. Not thread-safe. */
    public static final class InodeReader {
        private static final int MASK = StatxLayout.STATX_TYPE
                | StatxLayout.STATX_NLINK
                | StatxLayout.STATX_INO
                | StatxLayout.STATX_BLOCKS
                | StatxLayout.STATX_MNT_ID;
        private static final int PATH_MAX = 4_096;
        private static final int BLOCK_BYTES = 512;

        private final MemorySegment callState;
        private final MemorySegment cPath;
        private final MemorySegment answer;
        private final ByteBuffer fields;

        /** Allocates the buffers in an arena that outlives this reader. */
        public InodeReader(final Arena arena) {
            callState = CallState.allocate(arena);
            cPath = arena.allocate(PATH_MAX);
            answer = arena.allocate(StatxLayout.SIZE_BYTES, StatxLayout.ALIGNMENT_BYTES);
            fields = answer.asByteBuffer().order(ByteOrder.nativeOrder());
        }

        /** Reads the inode of a path, without following a symbolic link at its end. */
        public Inode read(final Path path) throws IOException {
            try {
                cPath.setString(0, path.toString());
                final int flags = StatxLayout.AT_SYMLINK_NOFOLLOW | StatxLayout.AT_NO_AUTOMOUNT;
                if ((int) STATX.invokeExact(callState, StatxLayout.AT_FDCWD, cPath, flags, MASK, answer) < 0) {
                    throw new SystemCallException("statx " + path, CallState.errno(callState));
                }
            } catch (final Throwable e) {
                throw Libc.failure(e);
            }
            return new Inode(
                    fields.getLong(StatxLayout.STX_DEV_MAJOR_OFFSET),
                    fields.getLong(StatxLayout.STX_INO_OFFSET),
                    fields.getLong(StatxLayout.STX_MNT_ID_OFFSET),
                    fields.getLong(StatxLayout.STX_BLOCKS_OFFSET) * BLOCK_BYTES,
                    fields.getInt(StatxLayout.STX_NLINK_OFFSET),
                    (fields.getShort(StatxLayout.STX_MODE_OFFSET) & StatxLayout.S_IFMT) == StatxLayout.S_IFDIR,
                    (fields.getLong(StatxLayout.STX_ATTRIBUTES_OFFSET) & StatxLayout.STATX_ATTR_IMMUTABLE) != 0);
        }
    }

    private static boolean filled(final MemorySegment answer, final int field) {
        return (answer.get(JAVA_INT, StatxLayout.STX_MASK_OFFSET) & field) != 0;
    }

    private static MemorySegment call(
            final Arena arena,
            final int directory,
            final String path,
            final int flags,
            final int mask,
            final String shownName)
            throws IOException {
        try {
            final MemorySegment callState = CallState.allocate(arena);
            final MemorySegment cPath = arena.allocateFrom(path, StandardCharsets.UTF_8);
            final MemorySegment answer = arena.allocate(StatxLayout.SIZE_BYTES, StatxLayout.ALIGNMENT_BYTES);
            final int result = (int) STATX.invokeExact(callState, directory, cPath, flags, mask, answer);
            if (result < 0) {
                throw new SystemCallException("statx " + shownName, CallState.errno(callState));
            }
            return answer;
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }
}
