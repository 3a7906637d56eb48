package io.stowage.testkit;

import io.stowage.client.ResultText;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Calls a store, remembers what it has acknowledged, and checks each rule as soon as it can be broken. */
final class CheckedStore<S> {
    static final int BLOCK_BYTES = 4_096;

    private final StoreContract<S> contract;
    private final Cluster cluster;
    private final SplittableRandom random;
    private final Map<Long, Expected> extents = new LinkedHashMap<>();
    private final Set<Long> usedIds = ConcurrentHashMap.newKeySet();
    private final Set<Long> deletedIds = new HashSet<>();
    private volatile Rule.@Nullable Violation pendingViolation;
    private @Nullable S store;

    /** Unwinds the store's stack when its process has lost power. */
    static final class PowerCut extends Error {
        private static final long serialVersionUID = 1;
    }

    /** A call that has failed, which is allowed during a fault. */
    static final class CallFailed extends RuntimeException {
        private static final long serialVersionUID = 1;

        CallFailed(final Exception cause) {
            super(cause);
        }
    }

    private static final class Expected {
        /** Includes an unacknowledged write. Empty until the first write. */
        byte[] data = {};

        int unacknowledgedFrom;
        int unacknowledgedTo;
        boolean wasWrittenDuringCopy;

        /** The extent when its segments were last checked. */
        Extent verified;

        Expected(final Extent created) {
            verified = created;
        }

        boolean isUncertain() {
            return unacknowledgedTo > 0;
        }

        boolean isKnown() {
            return data.length > 0 && !isUncertain();
        }
    }

    CheckedStore(final StoreContract<S> contract, final SplittableRandom random) {
        this.contract = contract;
        this.random = random;
        cluster = contract.stowage().cluster();
    }

    /** Opens the store, whose failure to do so breaks the given rule. */
    void open(final Rule rule) {
        final int pollers = cluster.pollers.size();
        store = rule.require("open the store", contract::open);
        Rule.PROGRESS.check(
                cluster.keepers.size() == 1 && cluster.pollers.size() > pollers,
                () ->
                        "open() must connect one keeper with stowage().session(), and poll it with stowage().onTick(...)");
        final Reason gap = cluster.server.missingSafeguard();
        Rule.SAFEGUARDS.check(
                gap == Reason.NONE,
                () -> "A server would refuse this store: " + ResultText.of(ResultCode.MALFORMED, gap, 0, 0));
        adopt(store());
    }

    /** Makes all further calls on this instance, whose keeper connected last. */
    void adopt(final S instance) {
        store = instance;
        final ObservedDisks observed = observed();
        // Only the test's thread may read the table.
        observed.checkResults(result -> CompletableFuture.supplyAsync(
                        () -> generationOf(result.before()), cluster.executor)
                .thenCompose(generation -> result.wrongGeneration(observed.disks, generation))
                .thenAccept(wrong -> wrong.ifPresent(text -> pendingViolation = Rule.COPY_GENERATION.broken(text)))
                // A disk may have stopped since the copy.
                .handle((_, _) -> result));
    }

    private long generationOf(final Extent extent) {
        return Objects.requireNonNullElse(observed().table.extent(extent.id()), extent)
                .generation();
    }

    ObservedDisks observed() {
        return cluster.keepers.getLast();
    }

    List<Long> ids() {
        return List.copyOf(extents.keySet());
    }

    /** Throws what has happened in the background. */
    void checkBackground() {
        if (!cluster.drive.hasPower()) {
            throw new PowerCut();
        }
        final Rule.Violation violation = pendingViolation;
        if (violation != null) {
            throw violation;
        }
    }

    <T> T call(final Callable<T> action) {
        final T result;
        try {
            result = action.call();
        } catch (final Exception failure) {
            checkBackground();
            throw new CallFailed(failure);
        }
        checkBackground();
        return result;
    }

    S store() {
        return Objects.requireNonNull(store);
    }

    private Expected expected(final long id) {
        return Objects.requireNonNull(extents.get(id));
    }

    Extent extent(final long id) {
        final Extent extent = observed().table.extent(id);
        if (extent == null) {
            throw Rule.TABLE_CONTENT.broken("Extent " + id + " is not in the table");
        }
        return extent;
    }

    long create() {
        // The table may refuse a reused ID, so that the store never returns it.
        cluster.server.setAllocationListener(id -> {
            if (usedIds.contains(id)) {
                pendingViolation = Rule.UNIQUE_ID.broken("A new extent got the ID " + id);
            }
        });
        final long id;
        try {
            id = call(() -> contract.create(store()));
        } finally {
            cluster.server.setAllocationListener(_ -> {});
        }
        Rule.UNIQUE_ID.check(usedIds.add(id), () -> "A new extent got the ID " + id);
        extents.put(id, new Expected(extent(id)));
        return id;
    }

    void delete(final long id) {
        extents.remove(id);
        call(() -> {
            contract.delete(store(), id);
            return id;
        });
        deletedIds.add(id);
        Rule.DELETION_RECORD.check(observed().table.wasDeleted(id), () -> "It is false for the deleted extent " + id);
    }

    /** Provokes a repair. The blocking form would fail while an asynchronous change of the extent is pending. */
    void markStale(final long id, final int chunk) {
        Rule.PROGRESS.require(
                "mark a segment stale",
                () -> contract.stowage().await(observed().keeper.markStaleAsync(id, chunk)));
    }

    /** Repeats the extent's failed write, or else writes all of a new extent or a random part of an older one. */
    void write(final long id) {
        send(id);
        verifySegments(id);
    }

    private void send(final long id) {
        final Expected expected = expected(id);
        if (!expected.isUncertain()) {
            chooseWrite(expected);
        }
        final List<TestDisk> down = disksDown();
        expected.wasWrittenDuringCopy |= observed().keeper.isCopying(id);
        call(() -> {
            contract.write(
                    store(),
                    id,
                    expected.unacknowledgedFrom,
                    Arrays.copyOfRange(expected.data, expected.unacknowledgedFrom, expected.unacknowledgedTo));
            return id;
        });
        expected.unacknowledgedTo = 0;
        expected.wasWrittenDuringCopy |= observed().keeper.isCopying(id);
        Rule.WRITE_STORED.check(
                !extent(id).segments().stream()
                        .map(segment -> contract.stowage().disk(segment.chunk()))
                        .allMatch(disk -> down.contains(disk) && !disk.isUp()),
                () -> "A write to extent " + id + " was acknowledged while all its disks were down");
        checkAcknowledged(id, down);
    }

    /** Checks the table after an acknowledged write, given the disks that were down when the write began. */
    void checkAcknowledged(final long id, final List<TestDisk> down) {
        for (final TestDisk disk : down) {
            Rule.MARK_STALE.check(
                    disk.isUp() || !extent(id).currentChunks().contains(disk.id()),
                    () -> "Extent " + id + " was written while " + disk
                            + " was down, but its segment there is still current");
        }
        Rule.RECORD_GENERATION.check(
                extent(id).generation() > 0,
                () -> "A write to extent " + id + " was acknowledged, but the table has it as never written");
    }

    /** Writes a whole extent, with what {@code fill} puts into an array of zeros. */
    void overwrite(final long id, final Consumer<byte[]> fill) {
        overwriteUnverified(id, fill);
        verifySegments(id);
    }

    /** Like {@link #overwrite}, for a fault during which even a current segment may be unreadable. */
    void overwriteUnverified(final long id, final Consumer<byte[]> fill) {
        final Expected expected = expected(id);
        expected.data = new byte[ClusterContract.sizeOf(expected.verified.kind())];
        fill.accept(expected.data);
        expected.unacknowledgedFrom = 0;
        expected.unacknowledgedTo = expected.data.length;
        send(id);
    }

    /** Gives up the knowledge of an extent's content, and returns it. The next {@link #write} replaces all of it. */
    byte[] takeContent(final long id) {
        final Expected expected = expected(id);
        final byte[] content = expected.data;
        expected.data = new byte[0];
        expected.unacknowledgedTo = 0;
        return content;
    }

    List<TestDisk> disksDown() {
        return cluster.disks.stream().filter(disk -> !disk.isUp()).toList();
    }

    /** Makes a call that is allowed to fail, and returns whether it succeeded. */
    boolean attempt(final Runnable call) {
        try {
            call.run();
            return true;
        } catch (final CallFailed allowed) {
            cluster.errors.add(allowed);
            return false;
        }
    }

    /** Runs code in a store that has reason to give up: it may fail, or wait for ever. Cut the power afterwards. */
    void attemptFor(final long timeoutMs, final Runnable call) {
        final long endMs = cluster.nowMs() + timeoutMs;
        final Runnable timeout = () -> {
            if (cluster.nowMs() > endMs) {
                throw new PowerCut();
            }
        };
        cluster.pollers.add(timeout);
        try {
            call.run();
        } catch (final RuntimeException | PowerCut gaveUp) {
            cluster.errors.add(gaveUp);
        } finally {
            cluster.pollers.remove(timeout);
        }
    }

    private void chooseWrite(final Expected expected) {
        final int size = ClusterContract.sizeOf(expected.verified.kind());
        final boolean isFirst = expected.data.length == 0;
        final int offset = isFirst ? 0 : random.nextInt(Math.ceilDiv(size, BLOCK_BYTES)) * BLOCK_BYTES;
        final byte[] bytes = new byte[isFirst ? size : Math.min(size - offset, random.nextInt(1, 3) * BLOCK_BYTES)];
        random.nextBytes(bytes);
        expected.data = isFirst ? bytes : expected.data;
        System.arraycopy(bytes, 0, expected.data, offset, bytes.length);
        expected.unacknowledgedFrom = offset;
        expected.unacknowledgedTo = offset + bytes.length;
    }

    void repeatFailedWrites() {
        ids().stream().filter(id -> expected(id).isUncertain()).forEach(this::write);
    }

    void read(final long id) {
        if (expected(id).isKnown()) {
            final byte[] found = call(() -> contract.read(store(), id));
            // A wrong segment is the more precise diagnosis.
            verifySegments(id);
            Rule.READ_LATEST.checkBytes(expected(id).data, found, () -> "Extent " + id);
        }
    }

    /** Reads an extent, and ignores the result. */
    void readUnverified(final long id) {
        call(() -> contract.read(store(), id));
    }

    /** Reads an extent of which a current segment is known to be wrong. */
    void readDamaged(final long id) {
        Rule.READ_LATEST.checkBytes(expected(id).data, call(() -> contract.read(store(), id)), () -> "Extent " + id);
    }

    /** Checks new segments before a write or a repair can hide a mistake. */
    void verifyChangedExtents() {
        extents.forEach((id, expected) -> {
            if (!hasSameLayout(expected.verified, extent(id))) {
                verifySegments(id);
            }
        });
    }

    void verifySegments(final long id) {
        final Expected expected = expected(id);
        final Extent extent = extent(id);
        for (final List<Chunk> chunks : expected.isKnown() ? contract.readSets(extent) : List.<List<Chunk>>of()) {
            final boolean isCopy = extent.kind().tier()
                            != expected.verified.kind().tier()
                    || !chunks.stream()
                            .allMatch(chunk -> expected.verified.currentChunks().contains(chunk.id()));
            final Rule rule = !isCopy
                    ? Rule.DURABLE_DATA
                    : expected.wasWrittenDuringCopy ? Rule.WRITE_DURING_COPY : Rule.COPY_CONTENT;
            checkSegments(
                    rule,
                    extent,
                    chunks,
                    found -> rule.checkBytes(expected.data, found, () -> ClusterContract.describe(extent, chunks)));
        }
        expected.verified = extent;
        expected.wasWrittenDuringCopy &= observed().keeper.isCopying(id) || !hasSameLayout(extent, extent(id));
    }

    /** Reads an extent from these chunks, and checks the result. A failure to read breaks the given rule. */
    void checkSegments(final Rule rule, final Extent extent, final List<Chunk> chunks, final Consumer<byte[]> check) {
        final long id = extent.id();
        try {
            check.accept(rule.require("read extent " + id, () -> contract.readSegments(store(), extent, chunks)));
        } catch (final Rule.Violation violation) {
            checkBackground();
            // If the read took time, the keeper may have moved the segment and deleted it.
            if (extent.kind().equals(extent(id).kind())
                    && chunks.stream().allMatch(chunk -> extent(id).indexOf(chunk.id()) >= 0)) {
                throw violation;
            }
        }
    }

    static boolean hasSameLayout(final Extent one, final Extent other) {
        return one.kind().equals(other.kind()) && one.segments().equals(other.segments());
    }

    void cutPower() {
        cluster.cutPower(store());
        store = null;
    }

    /** Cuts the power unless it is off, runs {@code beforeOpen}, opens the store and checks what has survived. */
    void powerCycle(final Runnable beforeOpen) {
        // After a cut in the middle of a call, the table in memory may be ahead of the one on disk. While a change is
        // pending, it may be behind.
        final List<Extent> saved = cluster.drive.hasPower() && observed().keeper.pendingTableChanges() == 0
                ? List.copyOf(observed().table.extents())
                : List.of();
        cutPower();
        beforeOpen.run();
        open(Rule.DURABLE_SAVE);
        final Map<Long, Extent> found =
                observed().initialExtents.stream().collect(Collectors.toMap(Extent::id, extent -> extent));
        for (final Extent before : saved) {
            final Extent after = found.get(before.id());
            Rule.DURABLE_SAVE.check(
                    after != null && hasSameLayout(before, after),
                    () -> "Before the power cut: " + before + "\nAfter it: " + after);
        }
        extents.forEach((id, expected) -> {
            final Extent after = found.get(id);
            Rule.DURABLE_SAVE.check(
                    after != null && (after.generation() > 0 || !expected.isKnown()),
                    () -> "After the power cut, extent " + id
                            + (after == null ? " is missing" : " has generation 0, although it was written"));
        });
        deletedIds.forEach(id -> Rule.DURABLE_SAVE.check(
                !found.containsKey(id), () -> "The deleted extent " + id + " is back after the power cut"));
        ids().forEach(this::verifySegments);
    }

    void close() {
        Drive.closeQuietly(store);
    }
}
