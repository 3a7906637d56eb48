package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * A block device's size and geometry, read by {@code ioctl(2)} without accessing its data. Source:
 * {@code include/uapi/linux/fs.h}. The request numbers follow {@code include/uapi/asm-generic/ioctl.h}, and are the
 * same on x86-64 and AArch64:
 *
 * <pre>
 *   31  30 29                  16 15                   8 7                    0
 *  +------+----------------------+----------------------+----------------------+
 *  | dir  | size of the argument | type, 0x12 = block   | number               |
 *  +------+----------------------+----------------------+----------------------+
 *    _IO: dir 0, size 0      _IOR(0x12, 114, size_t): dir 2, size 8
 * </pre>
 *
 * @param sizeBytes the device's capacity
 * @param logicalBlockBytes the smallest addressable unit
 * @param physicalBlockBytes the smallest unit that is written without read-modify-write
 * @param rotational whether it reports itself as a spinning disk
 */
public record BlockDeviceIoctl(long sizeBytes, int logicalBlockBytes, int physicalBlockBytes, boolean rotational) {
    /** Gets the logical block size, as an {@code int}. */
    static final long BLKSSZGET = 0x1268;
    /** Gets the physical block size, as an {@code unsigned int}. */
    static final long BLKPBSZGET = 0x127b;
    /** Gets the rotational flag, as an {@code unsigned short}. */
    static final long BLKROTATIONAL = 0x127e;
    /** Gets the size in bytes, as a {@code u64}. */
    static final long BLKGETSIZE64 = 0x80081272L;

    /**
     * Opens a device read-only, queries it and closes it. Blocks if the device hangs.
     *
     * @param device the device node, such as {@code /dev/nvme0n1}
     * @throws IOException if the node cannot be opened or is not a block device, or the platform is not supported
     */
    public static BlockDeviceIoctl of(final Path device) throws IOException {
        try (OpenFile file = OpenFile.open(device, OpenFlags.READ_ONLY | OpenFlags.NON_BLOCKING);
                Arena arena = Arena.ofConfined()) {
            final MemorySegment answer = arena.allocate(Long.BYTES, Long.BYTES);
            final long sizeBytes =
                    query(file, BLKGETSIZE64, "BLKGETSIZE64", answer).get(JAVA_LONG, 0);
            final int logicalBytes = query(file, BLKSSZGET, "BLKSSZGET", answer).get(JAVA_INT, 0);
            final int physicalBytes =
                    query(file, BLKPBSZGET, "BLKPBSZGET", answer).get(JAVA_INT, 0);
            final boolean rotational =
                    query(file, BLKROTATIONAL, "BLKROTATIONAL", answer).get(JAVA_SHORT, 0) != 0;
            return new BlockDeviceIoctl(sizeBytes, logicalBytes, physicalBytes, rotational);
        }
    }

    private static MemorySegment query(
            final OpenFile file, final long request, final String name, final MemorySegment answer) throws IOException {
        answer.fill((byte) 0);
        Ioctl.call(file, request, name + " " + file, answer);
        return answer;
    }
}
