package io.stowage.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.StoredSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** A storage with one flaw. A file has the generation, the data and a checksum for each block. A write replaces it. */
record FlawedStorage(Path directory, Flaw flaw) implements SegmentStorage {
    static final int SIZE = 65_536;
    private static final int CHECKSUMS_OFFSET = Long.BYTES + SIZE;
    private static final int BLOCKS = SIZE / BLOCK_BYTES;

    enum Flaw {
        NOT_FLUSHED(Rule.DURABLE_DATA),
        /** Like the tutorial of release 0.8. */
        WRITTEN_IN_PLACE_WITHOUT_CHECKSUMS(Rule.ATOMIC_WRITE),
        WRITTEN_IN_PLACE(Rule.ATOMIC_WRITE),
        DATA_FLUSHED_BEFORE_GENERATION(Rule.ATOMIC_WRITE),
        NO_CHECKSUMS(Rule.DETECT_DAMAGE),
        DAMAGE_AS_PLAIN_FAILURE(Rule.DETECT_DAMAGE),
        PARTIAL_WRITE_BLESSES_DAMAGE(Rule.DETECT_DAMAGE),
        DAMAGE_FAILS_ALL_READS(Rule.HEAL_DAMAGE),
        DAMAGE_NEVER_HEALS(Rule.HEAL_DAMAGE);

        final Rule rule;

        Flaw(final Rule rule) {
            this.rule = rule;
        }
    }

    @Override
    public long generation(final SegmentRequest request) throws IOException {
        return Files.exists(file(request)) ? load(file(request)).getLong(0) : 0;
    }

    @Override
    public byte[] read(final SegmentRequest request) throws IOException {
        final ByteBuffer content = load(file(request));
        final int from = (int) request.offset();
        final int to = from + (int) request.length();
        final boolean hasChecksums = flaw != Flaw.NO_CHECKSUMS && flaw != Flaw.WRITTEN_IN_PLACE_WITHOUT_CHECKSUMS;
        for (int block = 0; hasChecksums && block < BLOCKS; block++) {
            final boolean isRead = block * BLOCK_BYTES < to && (block + 1) * BLOCK_BYTES > from;
            if ((isRead || flaw == Flaw.DAMAGE_FAILS_ALL_READS) && !isIntact(content, block)) {
                throw flaw == Flaw.DAMAGE_AS_PLAIN_FAILURE ? new IOException("bad") : new DamagedRangeException("bad");
            }
        }
        final byte[] data = new byte[to - from];
        content.get(Long.BYTES + from, data);
        return data;
    }

    @Override
    public void write(final SegmentRequest request) throws IOException {
        final ByteBuffer before = load(file(request));
        final ByteBuffer after = change(before, request);
        switch (flaw) {
            case WRITTEN_IN_PLACE, WRITTEN_IN_PLACE_WITHOUT_CHECKSUMS, NOT_FLUSHED -> store(file(request), after);
            case DATA_FLUSHED_BEFORE_GENERATION -> {
                replace(request, after.putLong(0, before.getLong(0)));
                store(file(request), after.putLong(0, request.generation()));
            }
            default -> replace(request, after);
        }
    }

    @Override
    public void create(final SegmentRequest request) throws IOException {
        final ByteBuffer empty = ByteBuffer.allocate(CHECKSUMS_OFFSET + BLOCKS * Integer.BYTES);
        for (int block = 0; block < BLOCKS; block++) {
            empty.putInt(CHECKSUMS_OFFSET + block * Integer.BYTES, checksum(empty, block));
        }
        replace(request, change(empty, request));
    }

    @Override
    public void delete(final SegmentRequest request) throws IOException {
        Files.deleteIfExists(file(request));
        flushDirectory();
    }

    @Override
    public List<StoredSegment> list() throws IOException {
        final List<StoredSegment> segments = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*@*")) {
            for (final Path file : files) {
                final String[] name = String.valueOf(file.getFileName()).split("@", -1);
                segments.add(new StoredSegment(
                        Long.parseLong(name[0]),
                        Integer.parseInt(name[1]),
                        load(file).getLong(0)));
            }
        }
        return segments;
    }

    private ByteBuffer change(final ByteBuffer before, final SegmentRequest request) {
        final int from = (int) request.offset();
        final int to = from + request.data().length;
        final ByteBuffer after = ByteBuffer.allocate(before.limit())
                .put(0, before, 0, before.limit())
                .putLong(0, request.generation())
                .put(Long.BYTES + from, request.data());
        for (int block = from / BLOCK_BYTES; block * BLOCK_BYTES < to; block++) {
            final boolean isWhole = block * BLOCK_BYTES >= from && (block + 1) * BLOCK_BYTES <= to;
            final boolean heals = isWhole ? flaw != Flaw.DAMAGE_NEVER_HEALS : flaw == Flaw.PARTIAL_WRITE_BLESSES_DAMAGE;
            final int checksum = checksum(after, block);
            after.putInt(
                    CHECKSUMS_OFFSET + block * Integer.BYTES, heals || isIntact(before, block) ? checksum : ~checksum);
        }
        return after;
    }

    private static boolean isIntact(final ByteBuffer content, final int block) {
        return content.getInt(CHECKSUMS_OFFSET + block * Integer.BYTES) == checksum(content, block);
    }

    private static int checksum(final ByteBuffer content, final int block) {
        final CRC32C crc = new CRC32C();
        crc.update(content.slice(Long.BYTES + block * BLOCK_BYTES, BLOCK_BYTES));
        return (int) crc.getValue();
    }

    private void replace(final SegmentRequest request, final ByteBuffer content) throws IOException {
        final Path next = directory.resolve("next");
        store(next, content);
        Files.move(next, file(request), StandardCopyOption.ATOMIC_MOVE);
        flushDirectory();
    }

    private void store(final Path path, final ByteBuffer content) throws IOException {
        try (FileChannel file = FileChannel.open(path, CREATE, WRITE)) {
            file.write(content.rewind());
            if (flaw != Flaw.NOT_FLUSHED || path.endsWith("next")) {
                file.force(false);
            }
        }
    }

    private void flushDirectory() throws IOException {
        try (FileChannel names = FileChannel.open(directory)) {
            names.force(true);
        }
    }

    private static ByteBuffer load(final Path file) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(file));
    }

    private Path file(final SegmentRequest request) {
        return directory.resolve(request.extent() + "@" + request.chunk());
    }
}
