package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;

/**
 * Looks into a file of {@code FileStorage}, whose format decision 0083 describes. It does not ask the daemon, so it sees
 * what is on the disk, including damage.
 */
record SegmentFile(File file) {
    static final int BLOCK_BYTES = 4_096;

    private static final int HEADER_BYTES = 32 << 10;
    private static final int GROUP_DATA_BYTES = 4 << 20;
    private static final int THIN_BLOCK_BYTES = 256 << 10;
    private static final int GROUP_COUNT_POSITION = 4;
    private static final int GENERATION_POSITION = 20;
    private static final int GROUPS_POSITION = 45;
    private static final int GROUP_ENTRY_BYTES = 6;

    /** The example keeps a shard's index in the first byte of its generation. */
    private static final long GENERATION_MASK = -1L >>> Byte.SIZE;

    enum Code {
        REPLICAS,
        SHARDS
    }

    /** Asserts that an extent's segments have one generation, and the same data or the right parity. */
    static void requireAgreement(final List<File> files, final Code code) throws IOException {
        final List<SegmentFile> segments = files.stream().map(SegmentFile::new).toList();
        int groupCount = 0;
        for (final SegmentFile segment : segments) {
            assertThat(segment.generation())
                    .as("the generation of %s", segment)
                    .isEqualTo(segments.getFirst().generation());
            groupCount = Math.max(groupCount, segment.groupCount());
        }
        for (int group = 0; group < groupCount; group++) {
            final byte[] expected = segments.getFirst().data(group);
            final byte[] second = code == Code.SHARDS ? segments.get(1).data(group) : new byte[0];
            for (int i = 0; i < second.length; i++) {
                expected[i] ^= second[i];
            }
            for (final SegmentFile other : segments.subList(code == Code.SHARDS ? 2 : 1, segments.size())) {
                assertThat(Arrays.mismatch(other.data(group), expected))
                        .as("the first byte in group %d of %s that disagrees with %s", group, other, files)
                        .isNegative();
            }
        }
    }

    long extent() {
        return Long.parseLong(file.getName().substring(0, file.getName().indexOf('@')));
    }

    /** Returns the size of the thin blocks that have something other than zeros in the file. */
    long thinBytes() {
        final ByteBuffer zeros = ByteBuffer.allocate(THIN_BLOCK_BYTES);
        long bytes = 0;
        try {
            for (long offset = 0; position(offset) < file.length(); offset += THIN_BLOCK_BYTES) {
                bytes += read(position(offset), THIN_BLOCK_BYTES).equals(zeros) ? 0 : THIN_BLOCK_BYTES;
            }
        } catch (final NoSuchFileException _) {
            return 0;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return bytes;
    }

    void damageData(final long offset) throws IOException {
        invert(position(offset));
    }

    void damageChecksums() throws IOException {
        invert(HEADER_BYTES);
    }

    void damageHeader() throws IOException {
        invert(GENERATION_POSITION + 1);
    }

    private void invert(final long position) throws IOException {
        final byte stored = read(position, 1).get();
        try (RandomAccessFile writable = new RandomAccessFile(file, "rw")) {
            writable.seek(position);
            writable.write(~stored);
        }
    }

    private long generation() throws IOException {
        return read(GENERATION_POSITION, Long.BYTES).getLong() & GENERATION_MASK;
    }

    private int groupCount() throws IOException {
        return read(GROUP_COUNT_POSITION, Integer.BYTES).getInt();
    }

    /** A hole reads as zeros, whatever the file has in its place. */
    private byte[] data(final int group) throws IOException {
        final long entryPosition = GROUPS_POSITION + (long) group * GROUP_ENTRY_BYTES;
        if (group >= groupCount() || isHole(read(entryPosition, Integer.BYTES).getInt())) {
            return new byte[GROUP_DATA_BYTES];
        }
        final long position = position((long) group * GROUP_DATA_BYTES);
        final ByteBuffer checksums = read(position - BLOCK_BYTES, BLOCK_BYTES);
        final byte[] data = read(position, GROUP_DATA_BYTES).array();
        for (int at = 0; at < data.length; at += BLOCK_BYTES) {
            if (isHole(checksums.getInt())) {
                Arrays.fill(data, at, at + BLOCK_BYTES, (byte) 0);
            }
        }
        return data;
    }

    private static boolean isHole(final int entry) {
        return (entry & Integer.MAX_VALUE) == 0;
    }

    private static long position(final long offset) {
        return HEADER_BYTES + (offset / GROUP_DATA_BYTES + 1) * BLOCK_BYTES + offset;
    }

    /** Gives zeros for the part behind the end of the file. */
    private ByteBuffer read(final long position, final int length) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(length);
        try (FileChannel channel = FileChannel.open(file.toPath())) {
            for (int count = 0; count >= 0 && bytes.hasRemaining(); ) {
                count = channel.read(bytes, position + bytes.position());
            }
        }
        return bytes.clear();
    }
}
