package io.stowage.sim.tables;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.codecs.Tier;
import io.stowage.sim.tables.ReplicaDaemon.Stored;
import io.stowage.store.FileStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.agrona.IoUtil;

/**
 * Applies a power cut or a flipped bit to a segment, through the real {@link FileStorage}. The segment is put into a
 * scratch directory, its files are damaged, and whatever the storage then returns replaces it. Files for every request
 * would make a run several times slower.
 */
final class FileFaults {
    private static final int SECTOR_BYTES = 512;

    /** Where the first block of data is in a segment's file. */
    private static final int DATA_POSITION = 36 << 10;

    /** What has reached the disk. The storage changes the segment's file only once the journal is flushed. */
    private enum Tear {
        PART_OF_THE_JOURNAL("write torn in the journal"),
        DATA_FIRST("write torn with its data first"),
        GENERATION_FIRST("write torn with its generation first"),
        ANY_SECTORS("write torn in any sectors");

        final String event;

        Tear(final String event) {
            this.event = event;
        }
    }

    private interface Fault {
        void apply() throws IOException;
    }

    private final History history;
    private final Path directory;
    private final Path journal;
    private final Path segment;

    FileFaults(final History history, final Path directory) {
        this.history = history;
        this.directory = directory;
        journal = directory.resolve("store-journal");
        segment = directory.resolve("thin/1@1");
    }

    void tear(final Stored stored, final SegmentRequest write) {
        final Tear tear = history.pick(List.of(Tear.values()));
        history.count(tear.event);
        final Stored old = stored.copy();
        inject(stored, () -> cutPower(write, tear));
        history.require(
                stored.damagedBlocks.stream().allMatch(old.damagedBlocks::get),
                ReplicaOracle.INVARIANT,
                () -> "a " + tear.event + " has damaged the blocks " + stored.damagedBlocks);
    }

    void flipBit(final Stored stored) {
        final int position = DATA_POSITION + history.random.nextInt(Cells.EXTENT_BYTES);
        final int bit = 1 << history.random.nextInt(Byte.SIZE);
        inject(stored, () -> {
            final byte[] bytes = Files.readAllBytes(segment);
            if (position < bytes.length) {
                bytes[position] = (byte) (bytes[position] ^ bit);
                Files.write(segment, bytes);
            }
        });
    }

    private void inject(final Stored stored, final Fault fault) {
        try {
            Files.createDirectories(directory);
            save(stored);
            fault.apply();
            load(stored);
        } catch (final IOException failure) {
            // The daemon's caller would take a checked exception for an injected one.
            throw new UncheckedIOException(failure);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private void cutPower(final SegmentRequest write, final Tear tear) throws IOException {
        final byte[] journalImage;
        final byte[] segmentImage;
        try (FileStorage storage = FileStorage.open(directory)) {
            final byte[] oldJournal = Files.readAllBytes(journal);
            final byte[] oldSegment = Files.readAllBytes(segment);
            storage.writeRanges(request(write.generation(), 0, 0, new byte[0]), Cells.rangesOf(write));
            journalImage = mix(oldJournal, journal, _ -> tear != Tear.PART_OF_THE_JOURNAL || !history.oneIn(8));
            segmentImage = mix(oldSegment, segment, position -> switch (tear) {
                case PART_OF_THE_JOURNAL -> false;
                case DATA_FIRST -> position >= BLOCK_BYTES;
                case GENERATION_FIRST -> position < BLOCK_BYTES;
                case ANY_SECTORS -> history.oneIn(2);
            });
        }
        Files.write(journal, journalImage);
        Files.write(segment, segmentImage);
    }

    /** Returns a file's old content, with the changed sectors whose position is chosen. */
    private static byte[] mix(final byte[] old, final Path file, final IntPredicate isStored) throws IOException {
        final byte[] now = Files.readAllBytes(file);
        final byte[] image = Arrays.copyOf(old, now.length);
        for (int from = 0; from < now.length; from += SECTOR_BYTES) {
            final int to = Math.min(now.length, from + SECTOR_BYTES);
            if (!Arrays.equals(image, from, to, now, from, to) && isStored.test(from)) {
                System.arraycopy(now, from, image, from, to - from);
            }
        }
        return image;
    }

    private void save(final Stored stored) throws IOException {
        try (FileStorage storage = FileStorage.open(directory)) {
            storage.create(request(stored.generation, 0, 0, stored.data));
            for (final int block : stored.damagedBlocks.stream().toArray()) {
                storage.markDamaged(blockAt(block * BLOCK_BYTES));
            }
        }
    }

    private void load(final Stored stored) throws IOException {
        try (FileStorage storage = FileStorage.open(directory)) {
            stored.generation = storage.generation(blockAt(0));
            stored.data = new byte[0];
            stored.damagedBlocks.clear();
            for (int offset = 0; offset < Cells.EXTENT_BYTES; offset += BLOCK_BYTES) {
                try {
                    stored.put(offset, storage.read(blockAt(offset)));
                } catch (final DamagedRangeException _) {
                    stored.damagedBlocks.set(offset / BLOCK_BYTES);
                }
            }
        }
    }

    private static SegmentRequest blockAt(final int offset) {
        return request(0, offset, BLOCK_BYTES, new byte[0]);
    }

    /** A storage ignores the operation. */
    private static SegmentRequest request(
            final long generation, final long offset, final long length, final byte[] data) {
        return new SegmentRequest(
                Operation.WRITE, 1, 1, Tier.CAPACITY, 1, FencingToken.NONE, 0, generation, offset, length, data);
    }
}
