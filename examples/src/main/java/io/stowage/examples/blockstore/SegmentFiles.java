package io.stowage.examples.blockstore;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores the segments of one tier of a disk, one file per segment, in the directory {@code thin} or {@code thick}. Each
 * file holds a {@link Header}, followed by the data.
 */
final class SegmentFiles {
    private static final int HEADER_BYTES = Long.BYTES;

    /**
     * The block size to which a thin segment's usage is rounded up. It must match the cluster's
     * {@code THIN_BLOCK_BYTES} setting.
     */
    private static final long THIN_BLOCK_BYTES = 256 << 10;

    private static final int GENERATION_BITS = 56;

    /**
     * Stored as one byte with the shard index plus one, and seven with the generation (write version).
     *
     * @param shard -1 for a replica, and for a shard of a release before 0.6.
     */
    record Header(long generation, int shard) {}

    private final Path directory;

    SegmentFiles(final Path directory) {
        this.directory = directory;
    }

    /** Returns the segment's header, with generation 0 if the segment does not exist. */
    Header header(final String name) throws IOException {
        final byte[] bytes = read(name, -HEADER_BYTES, HEADER_BYTES);
        final long bits =
                bytes.length < HEADER_BYTES ? 0 : ByteBuffer.wrap(bytes).getLong();
        return new Header(bits & ((1L << GENERATION_BITS) - 1), (int) (bits >>> GENERATION_BITS) - 1);
    }

    /** Stores the index of a current shard that has none. Its data and generation stay as they are. */
    void addShardIndex(final String name, final int shard, final long minGeneration) throws IOException {
        final Header stored = header(name);
        if (stored.shard < 0 && stored.generation >= Math.max(1, minGeneration)) {
            write(name, 0, new byte[0], new Header(stored.generation, shard));
        }
    }

    /**
     * Reads a range of a segment. Returns fewer bytes if the file ends earlier, which means that the rest was never
     * written.
     */
    byte[] read(final String name, final int offset, final int length) throws IOException {
        final Path path = file(name);
        if (!Files.exists(path)) {
            return new byte[0];
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            final byte[] data = new byte[Math.clamp(file.length() - HEADER_BYTES - offset, 0, length)];
            file.seek(HEADER_BYTES + offset);
            file.readFully(data);
            return data;
        }
    }

    void write(final String name, final int offset, final byte[] data, final Header header) throws IOException {
        try (FileChannel file = FileChannel.open(file(name), WRITE)) {
            write(file, offset, data, header);
        }
    }

    /**
     * Creates or replaces a segment atomically, and preallocates {@code thickBytes}. A value of 0 creates a thin
     * segment.
     */
    void create(final String name, final int thickBytes, final int offset, final byte[] data, final Header header)
            throws IOException {
        final Path subdirectory = Files.createDirectories(directory.resolve(thickBytes > 0 ? "thick" : "thin"));
        final Path next = directory.resolve("next");
        try (FileChannel file = FileChannel.open(next, CREATE, WRITE, TRUNCATE_EXISTING)) {
            for (int at = 0; at < thickBytes; at += Copier.BLOCK_BYTES) {
                put(file, HEADER_BYTES + at, ByteBuffer.allocate(Math.min(Copier.BLOCK_BYTES, thickBytes - at)));
            }
            write(file, offset, data, header);
        }
        Files.move(next, subdirectory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel names = FileChannel.open(subdirectory, READ)) {
            names.force(true);
        }
    }

    void delete(final String name) throws IOException {
        Files.deleteIfExists(file(name));
    }

    List<String> names() {
        return Stream.concat(files("thin"), files("thick")).map(File::getName).toList();
    }

    /**
     * Returns the space that thin segments use, in bytes, each rounded up to whole thin blocks. Only the daemon knows
     * this; Stowage counts thick segments itself.
     */
    long thinBytes() {
        return files("thin")
                .mapToLong(file -> Math.ceilDiv(file.length() - HEADER_BYTES, THIN_BLOCK_BYTES) * THIN_BLOCK_BYTES)
                .sum();
    }

    private Stream<File> files(final String subdirectory) {
        final File[] files = directory.resolve(subdirectory).toFile().listFiles();
        return files == null ? Stream.empty() : Stream.of(files);
    }

    private Path file(final String name) {
        final Path thick = directory.resolve("thick").resolve(name);
        return Files.exists(thick) ? thick : directory.resolve("thin").resolve(name);
    }

    private static void write(final FileChannel file, final int offset, final byte[] data, final Header header)
            throws IOException {
        put(file, HEADER_BYTES + offset, ByteBuffer.wrap(data));
        final long bits = ((header.shard + 1L) << GENERATION_BITS) | header.generation;
        put(file, 0, ByteBuffer.allocate(HEADER_BYTES).putLong(0, bits));
        file.force(false);
    }

    private static void put(final FileChannel file, final long position, final ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, position + bytes.position());
        }
    }
}
