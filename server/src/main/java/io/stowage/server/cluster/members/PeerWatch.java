package io.stowage.server.cluster.members;

import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.driver.status.StreamCounter;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.lifecycle.PeriodicTask;
import java.util.HashMap;
import java.util.Map;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.status.CountersReader;

/**
 * Finds out whether a follower hears its leader, and whether a member in an election hears a majority. It has its own thread.
 *
 * <p>Aeron Cluster exposes neither. But each peer sends on its own image of the consensus stream: a leader its heartbeats, a member that
 * looks for a leader its log position. So this class watches the media driver's counters of those images advance. A second subscription
 * would show more, but could apply back pressure to the consensus.
 */
public final class PeerWatch implements AutoCloseable {
    /** Where no leader is heard. */
    public static final long NO_TERM = -1;

    private static final long LOOK_INTERVAL_MS = 100;
    private static final long CLOSE_TIMEOUT_MS = 5_000;
    private static final int MISSED_HEARTBEATS = 5;

    private final CountersReader counters;
    private final int streamId = ConsensusModule.Configuration.consensusStreamId();
    private final int majority;
    private final long leaderSilenceNs;
    private final long peerSilenceNs;
    private final PeriodicTask task;

    /** By the id of the counter. */
    private Map<Integer, Image> images = Map.of();

    private Map<Integer, Image> found = new HashMap<>();
    private long nowNs = System.nanoTime();
    private long notCanvassingAtNs = nowNs;
    private long electionState;
    private long termId;

    private volatile long termOfHeardLeader = NO_TERM;
    private volatile boolean lacksMajority;

    private record Image(long position, long advancedAtNs) {}

    private PeerWatch(final ClusterMemberContext ctx, final ErrorHandler errorHandler) {
        // The mapping goes when nothing refers to it any more, so it outlasts a look that is under way.
        counters = ElectionCounter.countersOf(ElectionCounter.map(ctx.media().aeronDirectoryName()));
        majority = ctx.members().size() / 2 + 1;
        peerSilenceNs = ctx.elections().electionTimeoutNs();
        leaderSilenceNs =
                Math.min(peerSilenceNs, MISSED_HEARTBEATS * ctx.elections().heartbeatIntervalNs());
        task = new PeriodicTask("stowage-peer-watch", LOOK_INTERVAL_MS, this::look, errorHandler);
    }

    /** Begins to watch a member whose media driver runs. */
    public static PeerWatch start(final ClusterMemberContext ctx, final ErrorHandler errorHandler) {
        final PeerWatch watch = new PeerWatch(ctx, errorHandler);
        watch.task.start();
        return watch;
    }

    /** Of a follower: the current term; {@link #NO_TERM} during an election, or once several heartbeats are missing. Any thread. */
    public long termOfHeardLeader() {
        return termOfHeardLeader;
    }

    /** Whether this member has looked for a leader for an election timeout, and has heard too few others in that time. Any thread. */
    public boolean lacksMajority() {
        return lacksMajority;
    }

    private void look() {
        nowNs = System.nanoTime();
        electionState = ElectionState.INIT.code();
        termId = NO_TERM;
        found = new HashMap<>();
        // Not forEach, which makes a string of each label.
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED) {
                onCounter(id, counters.getCounterTypeId(id));
            }
        }
        images = found;
        if (electionState != ElectionState.CANVASS.code()) {
            notCanvassingAtNs = nowNs;
        }
        termOfHeardLeader =
                electionState == ElectionState.CLOSED.code() && heardWithin(leaderSilenceNs) > 0 ? termId : NO_TERM;
        lacksMajority = nowNs - notCanvassingAtNs >= peerSilenceNs && 1 + heardWithin(peerSilenceNs) < majority;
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

    private long heardWithin(final long silenceNs) {
        return images.values().stream()
                .filter(image -> nowNs - image.advancedAtNs() < silenceNs)
                .count();
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
