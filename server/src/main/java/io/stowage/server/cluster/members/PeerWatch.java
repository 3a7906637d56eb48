package io.stowage.server.cluster.members;

import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.driver.status.StreamCounter;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.lifecycle.PeriodicTask;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.status.CountersReader;

/**
 * Detects whether a follower receives its leader's heartbeats, and whether a member in an election can reach a
 * majority.
 *
 * <p>Aeron Cluster exposes neither. But each peer sends on its own image of the consensus stream: a leader its
 * heartbeats, and a canvassing member its log position. This class therefore checks that the media driver's counters of
 * those images advance. A second subscription would show more, but could apply back pressure to the consensus stream.
 */
public final class PeerWatch implements AutoCloseable {
    /** The value of {@link #liveLeaderTerm()} while there is no responsive leader. */
    public static final long NO_TERM = -1;

    private static final long CHECK_INTERVAL_MS = 100;
    private static final long CLOSE_TIMEOUT_MS = 5_000;
    private static final int MISSED_HEARTBEATS = 5;
    private static final long SEARCH_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final CountersReader counters;
    private final int streamId = ConsensusModule.Configuration.consensusStreamId();
    private final int majority;
    private final long leaderTimeoutNs;
    private final long peerTimeoutNs;
    private final IntArrayList watchedIds = new IntArrayList();
    private final PeriodicTask task;

    /** The progress of each incoming Aeron consensus stream (one image per peer), by counter ID. */
    private Map<Integer, Image> images = Map.of();

    private Map<Integer, Image> found = new HashMap<>();
    private long nowNs = System.nanoTime();
    private long notCanvassingAtNs = nowNs;
    private long searchedAtNs = nowNs;
    private long electionState;
    private long termId;

    private volatile long liveLeaderTerm = NO_TERM;
    private volatile boolean lacksMajority;

    private record Image(long position, long advancedAtNs) {}

    private PeerWatch(final ClusterMemberContext ctx, final ErrorHandler errorHandler) {
        // The mapping is released by garbage collection, so it outlives any check in progress.
        counters = ElectionCounter.countersOf(ElectionCounter.map(ctx.media().aeronDirectoryName()));
        majority = ctx.members().size() / 2 + 1;
        peerTimeoutNs = ctx.elections().electionTimeoutNs();
        leaderTimeoutNs =
                Math.min(peerTimeoutNs, MISSED_HEARTBEATS * ctx.elections().heartbeatIntervalNs());
        task = PeriodicTask.shared(CHECK_INTERVAL_MS, this::check, errorHandler);
    }

    /** Starts the watch. The member's media driver must be running. */
    public static PeerWatch start(final ClusterMemberContext ctx, final ErrorHandler errorHandler) {
        final PeerWatch watch = new PeerWatch(ctx, errorHandler);
        watch.task.start();
        return watch;
    }

    /**
     * Returns the term of the leader whose heartbeats this follower receives, or {@link #NO_TERM} during an election or
     * after several missed heartbeats. Meaningful only on a follower. Thread-safe.
     */
    public long liveLeaderTerm() {
        return liveLeaderTerm;
    }

    /**
     * Returns whether this member has been canvassing for an election for at least one election timeout, and too few
     * members for a majority have sent messages within the last such period. Thread-safe.
     */
    public boolean lacksMajority() {
        return lacksMajority;
    }

    private void check() {
        nowNs = System.nanoTime();
        // Searching all counters is costly, and a new one matters little while the known ones show heartbeats.
        if (electionState != ElectionState.CLOSED.code()
                || countActiveWithin(leaderTimeoutNs / 2) == 0
                || nowNs - searchedAtNs >= SEARCH_INTERVAL_NS) {
            searchCounters();
        }
        electionState = ElectionState.INIT.code();
        termId = NO_TERM;
        found = new HashMap<>();
        for (int i = 0; i < watchedIds.size(); i++) {
            final int id = watchedIds.getInt(i);
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED) {
                onCounter(id, counters.getCounterTypeId(id));
            }
        }
        images = found;
        if (electionState != ElectionState.CANVASS.code()) {
            notCanvassingAtNs = nowNs;
        }
        liveLeaderTerm = electionState == ElectionState.CLOSED.code() && countActiveWithin(leaderTimeoutNs) > 0
                ? termId
                : NO_TERM;
        lacksMajority = nowNs - notCanvassingAtNs >= peerTimeoutNs && 1 + countActiveWithin(peerTimeoutNs) < majority;
    }

    private void searchCounters() {
        searchedAtNs = nowNs;
        watchedIds.clear();
        // Not forEach, which makes a string of each label.
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            final int typeId = counters.getCounterTypeId(id);
            if (typeId == AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID
                    || typeId == AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID
                    || typeId == AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID) {
                watchedIds.addInt(id);
            }
        }
    }

    private void onCounter(final int id, final int typeId) {
        if (typeId == AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID) {
            electionState = counters.getCounterValue(id);
        } else if (typeId == AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID) {
            termId = counters.getCounterValue(id);
        } else if (typeId == AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID && streamOf(id) == streamId) {
            final long position = counters.getCounterValue(id);
            final Image before = images.get(id);
            found.put(id, before != null && before.position() == position ? before : new Image(position, nowNs));
        }
    }

    private int streamOf(final int id) {
        return counters.metaDataBuffer()
                .getInt(CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET + StreamCounter.STREAM_ID_OFFSET);
    }

    private long countActiveWithin(final long windowNs) {
        long count = 0;
        for (final Image image : images.values()) {
            if (nowNs - image.advancedAtNs() < windowNs) {
                count++;
            }
        }
        return count;
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
