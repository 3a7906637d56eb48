package io.stowage.client.keeper.internal;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.CallFailures;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.listing.SegmentGenerations;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.replicas.DamageLog;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.tiering.ConversionRetries;
import io.stowage.client.keeper.internal.tiering.PolicyObstacles;
import io.stowage.client.keeper.internal.trust.TableDoubts;
import io.stowage.client.space.internal.DiskFinding;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.client.space.internal.KeeperChannel.Finding;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.TroubleKind;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the keeper's unresolved problems to the server, for {@code stowage health}. */
final class Findings {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int EXAMPLES = 3;

    private final ExtentAccounting accounting;
    private final ChunkMap chunks;
    private final Listings listings;
    private final SegmentGenerations generations;
    private final TableDoubts doubts;
    private final EvidenceCollector evidence;
    private final OrphanCollector orphans;
    private final CallDispatcher calls;
    private final ConversionRetries retries;
    private final PolicyObstacles obstacles;
    private final DamageLog damage;
    private final Repairs repairs;

    private @Nullable Long reportedAtNs;
    private boolean isSuspicionReported;
    private boolean isSpaceReported;

    /** The live chunks that were not listed during startup, nor since. */
    private final Set<Integer> late = new TreeSet<>();

    Findings(
            final ExtentAccounting accounting,
            final ChunkMap chunks,
            final Listings listings,
            final SegmentGenerations generations,
            final TableDoubts doubts,
            final EvidenceCollector evidence,
            final OrphanCollector orphans,
            final CallDispatcher calls,
            final ConversionRetries retries,
            final PolicyObstacles obstacles,
            final DamageLog damage,
            final Repairs repairs) {
        this.accounting = accounting;
        this.chunks = chunks;
        this.listings = listings;
        this.generations = generations;
        this.doubts = doubts;
        this.evidence = evidence;
        this.orphans = orphans;
        this.calls = calls;
        this.retries = retries;
        this.obstacles = obstacles;
        this.damage = damage;
        this.repairs = repairs;
    }

    void onSpaceReported() {
        isSpaceReported = true;
    }

    void onStarted() {
        listings.neverListed().stream().filter(chunks::isAlive).forEach(late::add);
        if (!late.isEmpty()) {
            calls.reportError(
                    new StowageException("starting without the listings of " + late.size() + " chunks, such as "
                            + late.stream().limit(EXAMPLES).toList()
                            + "; nothing is copied to them until Disks.list succeeds"));
        }
    }

    void poll(final ManagerProtocol protocol, final KeeperChannel channel, final long nowNs) {
        if (reportedAtNs == null || Math.abs(nowNs - reportedAtNs) >= INTERVAL_NS) {
            reportedAtNs = nowNs;
            report(protocol);
            reportListings(channel);
        }
    }

    private void reportListings(final KeeperChannel channel) {

        if (doubts.isSuspect() && !isSuspicionReported) {
            isSuspicionReported = true;
            calls.reportError(new StowageException("the disks contradict the table for extent "
                    + doubts.contradicted().iterator().next()
                    + ", so no leftover is deleted or overwritten; restart on the newest table"));
        }
        late.retainAll(listings.neverListed());
        final List<Integer> silent = late.stream().filter(chunks::isAlive).toList();
        final NavigableMap<Integer, Long> unexplained = listings.unexplainedByChunk();
        listings.neverListed().forEach(chunk -> unexplained.putIfAbsent(chunk, 0L));
        if (!isSpaceReported) {
            // The server may still have another table's totals, by which any chunk can look empty.
            chunks.all().forEach(chunk -> unexplained.putIfAbsent(chunk.id(), 0L));
        }
        channel.report(
                unexplained,
                List.of(
                        examples(TroubleKind.SEGMENTS_STALE, 0, accounting.staleExtents().stream()),
                        examples(TroubleKind.SEGMENTS_GONE, 0, listings.missingExtents()),
                        examples(TroubleKind.SEGMENTS_UNKNOWN, 0, listings.unexplainedExtents()),
                        counted(TroubleKind.SHARDS_DIFFER, generations.conflicts()),
                        counted(TroubleKind.REFRESH_UNPROTECTED, repairs.unprotected()),
                        counted(TroubleKind.TABLE_SUSPECT, doubts.contradicted()),
                        new Finding(
                                TroubleKind.BLOCKS_DAMAGED,
                                damage.count(),
                                damage.worstChunk(),
                                damage.extents().limit(EXAMPLES).toList()),
                        new Finding(
                                TroubleKind.DISKS_UNLISTED,
                                silent.size(),
                                silent.isEmpty() ? 0 : silent.getFirst(),
                                List.of())));
    }

    private static Finding counted(final TroubleKind kind, final Set<Long> extents) {
        return examples(kind, extents.size(), extents.stream());
    }

    private static Finding examples(final TroubleKind kind, final long affected, final Stream<Long> extents) {
        return new Finding(kind, affected, 0, extents.limit(EXAMPLES).toList());
    }

    List<Long> lostExtents() {
        return Stream.of(listings.missingExtents(), repairs.extents(), generations.conflicts().stream())
                .flatMap(ids -> ids)
                .distinct()
                .filter(this::isLost)
                .sorted()
                .toList();
    }

    private boolean isLost(final long id) {
        try {
            final Extent extent = accounting.extent(id);
            return extent != null && evidence.collect(extent).isLost();
        } catch (final TableUnavailableException ignored) {
            return false;
        }
    }

    private void report(final ManagerProtocol protocol) {
        final Map<Integer, Long> failing = new HashMap<>(repairs.failing());
        retries.failing().forEach((chunk, count) -> failing.merge(chunk, count, Long::sum));
        protocol.diskFindings(
                finding(accounting.stale()),
                finding(listings.missingByChunk()),
                finding(listings.unexplainedByChunk()),
                finding(failing));
        final CallFailures.Call call = calls.failures().worst(each -> isCovered(each, !failing.isEmpty()));
        protocol.failingCall(call.kind(), call.subject());
        obstacles.report(protocol);
    }

    private boolean isCovered(final CallFailures.Call call, final boolean areCopiesFailing) {
        return switch (call.kind()) {
            case LIST, DELETE -> !chunks.isAlive((int) call.subject());
            case COPY -> areCopiesFailing || !chunks.isAlive((int) call.subject());
            case CONVERT -> areCopiesFailing;
            default -> false;
        };
    }

    KeeperStatus status() {
        return new KeeperStatus(
                repairs.count(),
                sum(accounting.stale()),
                orphans.count(),
                sum(listings.missingByChunk()),
                sum(listings.unexplainedByChunk()));
    }

    private static DiskFinding finding(final Map<Integer, Long> byChunk) {
        return byChunk.isEmpty()
                ? DiskFinding.NONE
                : new DiskFinding(
                        sum(byChunk),
                        Collections.max(byChunk.entrySet(), Map.Entry.comparingByValue())
                                .getKey());
    }

    private static long sum(final Map<Integer, Long> byChunk) {
        return byChunk.values().stream().mapToLong(Long::longValue).sum();
    }
}
