package io.stowage.testkit;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.SegmentFence;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Tiered disks for replicas and a 2+1 parity code. A segment's file has its generation, its index, and then its data. */
final class SampleDisks implements TieredDisks {
    static final int SIZE = 32 << 10;
    static final ExtentKind FAST =
            ExtentKind.replicas(SpaceClass.of(Tier.PERFORMANCE, Provision.THICK, Priority.NORMAL), SIZE, 3);
    static final ExtentKind CODED =
            ExtentKind.erasureCode(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), SIZE / 2, 2, 1);

    private static final int BLOCK = 4 << 10;
    private static final int HEADER = Long.BYTES + 1;

    private final TestStowage stowage;
    private final Executor executor;
    private final Mistake mistake;

    /** Whether a copy is written under the negated extent ID, and then renamed. */
    boolean isAtomic;

    boolean isFenced;
    private final Map<Integer, SegmentFence> fences = new ConcurrentHashMap<>();

    SampleDisks(final TestStowage stowage, final Executor executor, final Mistake mistake) {
        this.stowage = stowage;
        this.executor = executor;
        this.mistake = mistake;
        isFenced = Set.of(
                        Mistake.NONE,
                        Mistake.WRITE_NOT_FENCED,
                        Mistake.COPY_NOT_FENCED,
                        Mistake.DELETION_NOT_FENCED,
                        Mistake.EPOCH_NOT_STORED)
                .contains(mistake);
    }

    private Path file(final int chunk, final Tier tier, final long extent) {
        return stowage.disk(chunk).directory().resolve((extent < 0 ? "next-" : "") + tier + "-" + extent);
    }

    private Path file(final int chunk, final Extent extent) {
        return file(chunk, extent.kind().tier(), extent.id());
    }

    private static ByteBuffer get(final Path file, final long position, final int length) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(length);
        try (FileChannel channel = FileChannel.open(file)) {
            channel.read(bytes, position);
        } catch (final NoSuchFileException _) {
            // Never written.
        }
        return bytes;
    }

    private static void put(final Path file, final long position, final byte[] bytes, final boolean flushes)
            throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(bytes), position);
            if (flushes) {
                channel.force(false);
            }
        }
    }

    long generation(final int chunk, final Extent extent) throws IOException {
        return get(file(chunk, extent), 0, Long.BYTES).getLong(0);
    }

    void write(final int chunk, final Extent extent, final int offset, final byte[] data, final boolean flushes)
            throws IOException {
        final int needed = extent.kind().needed();
        final int index = extent.indexOf(chunk);
        final byte[] shard = needed == 1 ? data : new byte[data.length / 2];
        for (int i = 0; needed > 1 && i < shard.length; i++) {
            shard[i] = index < 2 ? data[2 * i + index] : (byte) (data[2 * i] ^ data[2 * i + 1]);
        }
        put(file(chunk, extent), (long) HEADER + offset / needed, shard, false);
        put(
                file(chunk, extent),
                0,
                ByteBuffer.allocate(HEADER)
                        .putLong(extent.generation())
                        .put((byte) (mistake == Mistake.SHARD_INDEX_WRONG ? 0 : index))
                        .array(),
                flushes);
    }

    byte[] read(final List<Chunk> chunks, final Extent extent, final int offset, final int length) throws IOException {
        if (extent.kind().needed() == 1) {
            return get(file(chunks.getFirst().id(), extent), (long) HEADER + offset, length)
                    .array();
        }
        final byte[][] shards = new byte[3][length / 2];
        int missing = 3;
        for (final Chunk chunk : chunks) {
            shards[extent.indexOf(chunk.id())] = get(file(chunk.id(), extent), (long) HEADER + offset / 2, length / 2)
                    .array();
            missing -= extent.indexOf(chunk.id());
        }
        // For a move, which reads one shard, any data that encodes to that shard will do.
        missing = chunks.size() > 1 ? missing : missing == 1 ? 0 : 2;
        final byte[] data = new byte[length];
        for (int i = 0; i < length / 2; i++) {
            shards[missing][i] = (byte) (shards[0][i] ^ shards[1][i] ^ shards[2][i]);
            data[2 * i] = shards[0][i];
            data[2 * i + 1] = shards[1][i];
        }
        return data;
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        final Extent from = copy.extent();
        final List<Segment> segments = new ArrayList<>(from.segments());
        segments.set(copy.index(), new Segment(copy.destination().id(), false));
        return copy.inBlocks(
                        BLOCK,
                        copier(
                                copy.token(),
                                from,
                                copy.sources(),
                                new Extent(isAtomic ? -from.id() : from.id(), from.kind(), 0, segments),
                                List.of(copy.destination())))
                .thenApply(generation -> mistake == Mistake.GENERATION_TOO_HIGH ? generation + 1 : generation);
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        final Extent from = conversion.extent();
        final Extent to = new Extent(
                from.id(),
                conversion.target(),
                0,
                conversion.destinations().stream()
                        .map(chunk -> new Segment(chunk.id(), false))
                        .toList());
        final CompletableFuture<Long> done = conversion.inBlocks(
                BLOCK,
                copier(
                        conversion.token(),
                        from,
                        conversion.sources().subList(0, from.kind().needed()),
                        to,
                        conversion.destinations()));
        return mistake == Mistake.CONVERSION_DELETES_SOURCE
                ? done.thenCompose(generation -> delete(
                                conversion.sources().getFirst(), from.kind().tier(), from.id())
                        .thenApply(_ -> generation))
                : done;
    }

    private BlockCopier copier(
            final FencingToken token,
            final Extent from,
            final List<Chunk> sources,
            final Extent to,
            final List<Chunk> destinations) {
        return new BlockCopier() {
            @Override
            public CompletableFuture<?> create() {
                return later(() -> store(0, 0, new byte[mistake == Mistake.ZEROS_NOT_COPIED ? 0 : SIZE]));
            }

            @Override
            public CompletableFuture<Long> copyBlock(final long offset, final int length) {
                return later(() -> {
                    long lowest = Long.MAX_VALUE;
                    for (final Chunk source : sources) {
                        lowest = Math.min(lowest, generation(source.id(), from));
                    }
                    final byte[] block = read(sources, from, (int) offset, length);
                    if (mistake != Mistake.ZEROS_NOT_COPIED || !Arrays.equals(block, new byte[length])) {
                        store(0, (int) offset, block);
                    }
                    return mistake == Mistake.SOURCE_GENERATION_IGNORED ? from.generation() : lowest;
                });
            }

            @Override
            public CompletableFuture<?> seal(final long generation) {
                return later(() -> store(
                        switch (mistake) {
                            case GENERATION_NOT_COPIED -> 0;
                            case GENERATION_TOO_HIGH -> generation + 1;
                            default -> generation;
                        },
                        0,
                        new byte[0]));
            }

            private long store(final long generation, final int offset, final byte[] data) throws IOException {
                for (final Chunk chunk : destinations) {
                    fenced(
                            Mistake.COPY_NOT_FENCED,
                            token,
                            chunk.id(),
                            to.kind().tier(),
                            from.id(),
                            () -> write(
                                    chunk.id(),
                                    to.withGeneration(generation),
                                    offset,
                                    data,
                                    mistake != Mistake.COPY_NOT_FLUSHED));
                    if (to.id() < 0 && data.length == 0) {
                        Files.move(file(chunk.id(), to), file(chunk.id(), from), StandardCopyOption.ATOMIC_MOVE);
                        SampleTable.flush(stowage.disk(chunk.id()).directory());
                    }
                }
                return generation;
            }
        };
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        return later(() -> {
            final List<StoredSegment> segments = new ArrayList<>();
            final Path directory = stowage.disk(chunk.id()).directory();
            if (mistake != Mistake.OFFLINE_DISK_LISTED_AS_EMPTY || Files.exists(directory)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, tier + "-*")) {
                    for (final Path file : files) {
                        segments.add(new StoredSegment(
                                extentOf(file),
                                chunk.id(),
                                get(file, 0, Long.BYTES).getLong(0)));
                    }
                }
            }
            return segments;
        });
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return deleteFenced(chunk, tier, extent, FencingToken.NONE);
    }

    @Override
    public boolean usesFencing() {
        return isFenced;
    }

    @Override
    public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
        return later(() -> mistake == Mistake.EPOCH_NOT_STORED
                ? epoch
                : fenceOf(chunk.id()).raise(epoch));
    }

    private SegmentFence fenceOf(final int chunk) throws IOException {
        if (!fences.containsKey(chunk)) {
            fences.putIfAbsent(
                    chunk, SegmentFence.open(stowage.disk(chunk).directory().resolve("epoch")));
        }
        return Objects.requireNonNull(fences.get(chunk));
    }

    void checkEpoch(final int chunk, final FencingToken token) throws IOException {
        if (isFenced) {
            fenceOf(chunk).checkEpoch(token);
        }
    }

    void fenced(
            final Mistake omission,
            final FencingToken token,
            final int chunk,
            final Tier tier,
            final long extent,
            final SegmentFence.Change change)
            throws IOException {
        if (isFenced && mistake != omission) {
            fenceOf(chunk).change(token, tier, extent, change);
        } else {
            change.run();
        }
    }

    @Override
    public CompletableFuture<?> deleteFenced(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        return later(() -> {
            for (final Tier each :
                    mistake == Mistake.BOTH_TIERS_DELETED ? List.of(Tier.CAPACITY, Tier.PERFORMANCE) : List.of(tier)) {
                fenced(
                        Mistake.DELETION_NOT_FENCED,
                        token,
                        chunk.id(),
                        each,
                        extent,
                        () -> Files.deleteIfExists(file(chunk.id(), each, extent)));
            }
            SampleTable.flush(stowage.disk(chunk.id()).directory());
            return extent;
        });
    }

    @Override
    public boolean replacesAtomically() {
        return isAtomic || mistake == Mistake.REPLACEMENT_NOT_ATOMIC;
    }

    @Override
    public CompletableFuture<Map<Long, Integer>> listShardIndexes(final Chunk chunk, final Tier tier) {
        return later(() -> {
            final Map<Long, Integer> indexes = new HashMap<>();
            try (DirectoryStream<Path> files =
                    Files.newDirectoryStream(stowage.disk(chunk.id()).directory(), tier + "-*")) {
                for (final Path file : files) {
                    indexes.put(extentOf(file), (int) get(file, Long.BYTES, 1).get(0));
                }
            }
            return tier == CODED.tier() ? indexes : Map.of();
        });
    }

    private static long extentOf(final Path file) {
        return Long.parseLong(file.toString().substring(file.toString().lastIndexOf('-') + 1));
    }

    private <T> CompletableFuture<T> later(final Drive.Operation<T> operation) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return operation.run();
                    } catch (final IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                },
                executor);
    }
}
