package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scenarios of the disk contracts. The keeper never gets the result of a copy, so it neither deletes the sources
 * nor repairs a mistake before they are checked.
 */
final class DisksTrial<D extends Disks> implements AutoCloseable {
    /** Needs more than 32 bits, as does {@link #ID}. */
    private static final long GENERATION = 5_000_000_000L;

    private static final long ID = 7_000_000_000L;

    private final DisksContract<D> contract;
    private final TestStowage stowage;
    private final Random random;
    private final Table table = new Table();
    private final CompletableFuture<ObservedDisks.Result> copied = new CompletableFuture<>();
    private final ExtentKeeper keeper;
    private final FencingToken firstToken;
    private D disks;

    DisksTrial(final DisksContract<D> contract, final Random random) throws Exception {
        this.contract = contract;
        this.random = random;
        stowage = contract.stowage();
        disks = contract.open();
        keeper = ExtentKeeper.connect(new ExtentKeeper.Context(stowage.session(), table, disks));
        final ObservedDisks observed = stowage.cluster().keepers.getLast();
        observed.checkResults(result -> {
            copied.complete(result);
            return new CompletableFuture<>();
        });
        stowage.onTick(keeper::poll);
        stowage.advance(Duration.ofSeconds(5));
        stowage.await("the empty disks are listed", () -> !observed.isBusy());
        firstToken = keeper.fencingToken();
    }

    void listAndDelete(final ExtentKind kind) throws Exception {
        final Extent first = allocate(kind).withGeneration(GENERATION);
        final Extent second = new Extent(ID + 1, kind, 1, first.segments());
        write(first);
        final byte[] data = write(second);
        cutPower();
        verifyListings(Rule.LIST_SEGMENTS, kind.tier(), first, second);
        verifyData(Rule.DURABLE_DATA, second, data);
        final Extent rest = withStale(first, 0);
        delete(first, 0);
        delete(first, 0);
        verifyListings(Rule.DELETE_SEGMENT, kind.tier(), rest, second);
        verifyData(Rule.DELETE_SEGMENT, second, data);

        disk(first, 0).stop();
        final CompletableFuture<Boolean> hasFailed = CompletableFuture.completedFuture(
                        disk(first, 0).asHealthyChunk())
                .thenCompose(chunk -> ObservedDisks.listTier(disks, chunk, kind.tier()))
                .handle((_, failure) -> failure != null);
        Rule.LIST_SEGMENTS.check(
                stowage.await(hasFailed), () -> "The stopped " + disk(first, 0) + " was listed without an error");
    }

    void separateTiers(final ExtentKind deletedKind, final ExtentKind keptKind) throws Exception {
        cutPower();
        final Extent deleted = onFirstDisks(deletedKind, 1);
        final Extent kept = onFirstDisks(keptKind, 2);
        final byte[] data = write(kept);
        write(deleted);
        verifyListings(Rule.LIST_SEGMENTS, keptKind.tier(), kept);
        delete(deleted, 0);
        verifyListings(Rule.DELETE_SEGMENT, deletedKind.tier(), withStale(deleted, 0));
        verifyData(Rule.DELETE_SEGMENT, kept, data);
    }

    private Extent onFirstDisks(final ExtentKind kind, final long generation) {
        return new Extent(
                ID,
                kind,
                generation,
                stowage.disks().stream()
                        .filter(disk -> disk.layout().bytes().containsKey(kind.tier()))
                        .limit(kind.segments())
                        .map(disk -> new Segment(disk.id(), false))
                        .toList());
    }

    void rebuild(final ExtentKind kind, final int index) throws Exception {
        verifyCopy(kind, extent -> disk(extent, index).lose());
    }

    void move(final ExtentKind kind) throws Exception {
        verifyCopy(kind, extent -> disk(extent, kind.segments() - 1).drain());
    }

    void convert(final ExtentKind from, final ExtentKind to) throws Exception {
        verifyCopy(from, _ -> {
            table.policy = ExtentPolicy.of(to);
            keeper.policyChanged(ID);
        });
    }

    void refresh(final ExtentKind kind) throws Exception {
        final Extent extent = allocate(kind).withGeneration(GENERATION);
        contract.writeSegment(disks, extent.withGeneration(1), disk(extent, 0).asHealthyChunk(), randomData(kind));
        final byte[] data = write(withStale(extent, 0));
        table.save(extent);
        keeper.markStale(ID, disk(extent, 0).id());
        verifyCopy(data);
    }

    /** Reads the destination throughout a copy that meets an I/O error, and throughout its retry. */
    void replaceAtomically(final ExtentKind kind) throws Exception {
        if (!disks.replacesAtomically()) {
            return;
        }
        final Extent extent = allocate(kind).withGeneration(GENERATION);
        final List<Chunk> chunks = contract.readSets(extent).getFirst();
        final byte[] data = write(withStale(extent, 0));
        // A shard can only be read together with others of the same data.
        final byte[] old = kind.needed() > 1 ? data : randomData(kind);
        contract.writeSegment(disks, extent, chunks.getFirst(), old.clone());
        table.save(extent);
        keeper.markStale(ID, chunks.getFirst().id());
        stowage.cluster().drive.failAfter(8);
        stowage.await("a copy succeeds", () -> {
            final byte[] found = Rule.ATOMIC_REPLACE.require(
                    "read the existing segment", () -> contract.readSegments(disks, extent, chunks));
            if (!Arrays.equals(found, data)) {
                Rule.ATOMIC_REPLACE.checkBytes(old, found, () -> ClusterContract.describe(extent, chunks));
            }
            return copied.isDone();
        });
        verifyCopy(data);
    }

    void fence(final ExtentKind kind) throws Exception {
        if (disks.usesFencing()) {
            final Extent extent = allocate(kind).withGeneration(GENERATION);
            final Chunk chunk = disk(extent, 0).asHealthyChunk();
            final byte[] data = write(extent);
            final FencingToken token = keeper.fencingToken();
            fencing().requireEpoch(chunk, token.epoch() + 1, token.epoch() + 1);
            cutPower();
            fencing().requireRejected(extent, chunk, token, "a takeover and a power cut");
            fencing().requireEpoch(chunk, token.epoch(), token.epoch() + 1);
            verifyData(Rule.FENCING, extent, data);
        }
    }

    private FencingChecks fencing() {
        return new FencingChecks(stowage, disks);
    }

    void copyUnwritten(final ExtentKind kind) throws Exception {
        disk(allocate(kind), 0).lose();
        awaitCopy();
    }

    /** Copies from sources that have only the given generation, or no segment if it is 0. */
    void copyOutdated(final ExtentKind kind, final long generation) throws Exception {
        final Extent extent = allocate(kind);
        if (generation > 0) {
            write(extent.withGeneration(generation));
        }
        table.save(extent.withGeneration(GENERATION));
        disk(extent, 0).lose();
        stowage.await(
                "the copy ends", () -> copied.isDone() || !stowage.errors().isEmpty());
        Rule.COPY_GENERATION.check(
                !copied.isDone() || copied.join().generation() <= generation,
                () -> "The copy returned generation " + copied.join().generation() + ", but its sources have "
                        + (generation == 0 ? "no segment" : generation));
    }

    private void verifyCopy(final ExtentKind kind, final Consumer<Extent> cause) throws Exception {
        final Extent extent = allocate(kind).withGeneration(GENERATION);
        final byte[] data = write(extent);
        table.save(extent);
        cause.accept(extent);
        verifyCopy(data);
    }

    private void verifyCopy(final byte[] data) throws Exception {
        final ObservedDisks.Result result = awaitCopy();
        result.destinations()
                .forEach(chunk -> fencing().requireRejected(result.after(), chunk, firstToken, "its copy"));
        cutPower();
        verifyData(Rule.COPY_CONTENT, result.after(), data);
        verifyData(Rule.COPY_CONTENT, result.before(), data);
        verifyGeneration(result);
        verifyShardIndexes(result.after());
    }

    private void verifyShardIndexes(final Extent extent) {
        final Tier tier = disks instanceof TieredDisks ? extent.kind().tier() : Tier.CAPACITY;
        for (final int chunk : extent.kind().dataShards() > 0 ? extent.currentChunks() : List.<Integer>of()) {
            final TestDisk disk = stowage.disk(chunk);
            final Integer found = Rule.SHARD_INDEX
                    .require("list " + disk, () -> stowage.await(disks.listShardIndexes(disk.asHealthyChunk(), tier)))
                    .get(extent.id());
            Rule.SHARD_INDEX.check(
                    found == null || found == extent.indexOf(chunk),
                    () -> "The listing of " + disk + " has index " + found + " instead of " + extent.indexOf(chunk));
        }
    }

    private ObservedDisks.Result awaitCopy() {
        stowage.await("a copy succeeds", copied::isDone);
        verifyGeneration(copied.join());
        return copied.join();
    }

    private void verifyGeneration(final ObservedDisks.Result result) {
        final long expected = result.before().generation();
        Rule.COPY_GENERATION.check(
                result.generation() == expected,
                () -> "The copy returned generation " + result.generation() + " instead of " + expected);
        final Optional<String> wrong = stowage.await(result.wrongGeneration(disks, expected));
        Rule.COPY_GENERATION.check(wrong.isEmpty(), wrong::orElseThrow);
    }

    private void verifyData(final Rule rule, final Extent extent, final byte[] data) {
        for (final List<Chunk> chunks : contract.readSets(extent)) {
            rule.checkBytes(
                    data,
                    rule.require("read extent " + extent.id(), () -> contract.readSegments(disks, extent, chunks)),
                    () -> ClusterContract.describe(extent, chunks));
        }
    }

    private void verifyListings(final Rule rule, final Tier tier, final Extent... extents) {
        for (final TestDisk disk : stowage.disks()) {
            final List<StoredSegment> expected = Stream.of(extents)
                    .filter(extent -> extent.currentChunks().contains(disk.id()))
                    .map(extent -> new StoredSegment(extent.id(), disk.id(), extent.generation()))
                    .toList();
            final List<StoredSegment> found = rule.require(
                    "list " + disk, () -> stowage.await(ObservedDisks.listTier(disks, disk.asHealthyChunk(), tier)));
            rule.check(
                    found.size() == expected.size() && found.containsAll(expected),
                    () -> "The listing of " + disk + " is " + found + " instead of " + expected);
        }
    }

    private Extent allocate(final ExtentKind kind) {
        return stowage.await(keeper.allocate(ID, kind));
    }

    /** Writes random data to the current segments, and returns it. */
    private byte[] write(final Extent extent) throws Exception {
        final byte[] data = randomData(extent.kind());
        for (final int chunk : extent.currentChunks()) {
            contract.writeSegment(disks, extent, stowage.disk(chunk).asHealthyChunk(), data.clone());
        }
        return data;
    }

    private byte[] randomData(final ExtentKind kind) {
        final byte[] data = new byte[ClusterContract.sizeOf(kind)];
        random.nextBytes(data);
        return data;
    }

    private void delete(final Extent extent, final int index) {
        final Chunk chunk = disk(extent, index).asHealthyChunk();
        Rule.DELETE_SEGMENT.require("delete a segment", () -> {
            final CompletableFuture<?> deleted = disks.usesFencing()
                    ? disks.deleteFenced(chunk, fencing().tierOf(extent), extent.id(), keeper.fencingToken())
                    : disks instanceof TieredDisks tiered
                            ? tiered.delete(chunk, extent.kind().tier(), extent.id())
                            : disks.delete(chunk, extent.id());
            return stowage.await(deleted.thenApply(_ -> chunk));
        });
    }

    private TestDisk disk(final Extent extent, final int index) {
        return stowage.disk(extent.segments().get(index).chunk());
    }

    private static Extent withStale(final Extent extent, final int index) {
        final List<Segment> segments = new ArrayList<>(extent.segments());
        segments.set(index, new Segment(segments.get(index).chunk(), true));
        return new Extent(extent.id(), extent.kind(), extent.generation(), segments);
    }

    /** Reopens the disks, without a keeper. */
    private void cutPower() throws Exception {
        stowage.cutPower(this);
        disks = contract.open();
    }

    @Override
    public void close() {
        keeper.close();
        Drive.closeQuietly(disks);
    }

    private static final class Table implements ExtentTable {
        private final Map<Long, Extent> extents = new HashMap<>();
        private ExtentPolicy policy = ExtentPolicy.NONE;
        private TableIdentity identity = TableIdentity.UNASSIGNED;

        @Override
        public Collection<Extent> extents() {
            return extents.values();
        }

        @Override
        public @Nullable Extent extent(final long id) {
            return extents.get(id);
        }

        @Override
        public ExtentPolicy policy(final Extent extent) {
            return policy;
        }

        @Override
        public void save(final Extent extent) {
            extents.put(extent.id(), extent);
        }

        @Override
        public void remove(final long id) {
            extents.remove(id);
        }

        @Override
        public boolean wasDeleted(final long id) {
            return false;
        }

        @Override
        public TableIdentity loadTableIdentity() {
            return identity;
        }

        @Override
        public void saveTableIdentity(final TableIdentity next) {
            identity = next;
        }
    }
}
