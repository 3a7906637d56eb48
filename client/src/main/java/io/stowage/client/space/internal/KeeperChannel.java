package io.stowage.client.space.internal;

import io.stowage.client.space.ChunkListing;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.RepositionQueue;
import io.stowage.codecs.TableState;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** The part of the extent protocol that only a keeper uses: the check of its table, its findings and its lease. */
@SuppressWarnings("doclint:missing")
public interface KeeperChannel {
    /** Implemented by an {@link ExtentListener} that has a table. */
    interface Owner {
        void bind(KeeperChannel channel);

        /** Returns the table to connect with, or null to read the chunk list first and ask again. */
        @Nullable
        Claim claim(long nowNs);

        /** Called for each accepted connection, with the server's previous record; zeros if it had none. */
        void onTableAccepted(long recordedId, long recordedVersion);
    }

    /**
     * A table as it is presented to the server.
     *
     * @param silent for an empty table, the chunks that could not be listed.
     */
    record Claim(TableState state, int sender, long id, long version, List<Integer> silent) {
        public static final Claim NONE = new Claim(TableState.NONE, 0, 0, 0, List.of());
    }

    /**
     * A problem for {@code stowage health}.
     *
     * @param affected 0 for a kind that the heartbeat counts.
     */
    record Finding(TroubleKind kind, long affected, int chunk, List<Long> examples) {}

    /**
     * The rebuilds that the keeper has not added to the {@link RepositionQueue}. The first three counts are by their
     * extent's remaining redundancy.
     */
    record Backlog(
            int atRisk,
            int oneLeft,
            int moreLeft,
            int waitingForSpace,
            int postponed,
            int unrecoverable,
            long slotsNeeded) {
        public static final Backlog NONE = new Backlog(0, 0, 0, 0, 0, 0, 0);
    }

    int sender();

    ChunkListing chunkListing();

    boolean hasLease(long nowNs);

    /** Returns whether the server has accepted a request that was sent at or after this time. */
    boolean isAnsweredSince(long timeNs);

    void backlog(Backlog backlog);

    /** Holds back new requests for copies while the keeper is still filling the queue. */
    void fillingQueue(boolean isFilling);

    void requestHeartbeat();

    /** Returns false below feature level 6. */
    boolean checksTables();

    /** Records a version that the table has stored, as soon as the server supports that. */
    void record(Claim saved, boolean isStart);

    boolean isRecording();

    /** Sets the findings, and the number of unexplained segments by chunk: 0 for one that has not been listed. */
    void report(NavigableMap<Integer, Long> unexplained, List<Finding> current);
}
