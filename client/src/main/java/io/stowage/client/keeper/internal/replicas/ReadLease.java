package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.replicas.Answer.Outcome;
import io.stowage.client.keeper.internal.trust.Fencing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replaced keeper from reading outdated data on a disk that its successor cannot reach.
 *
 * <p>A keeper reads only for a few seconds after the server, or a majority of the <i>witnesses</i>, has confirmed its epoch.
 * The witnesses are a sample of the disks that every keeper draws alike. A successor fences half of them, which ends those
 * confirmations, and writes only when the last one has expired. It need not wait if it has fenced every disk.
 */
final class ReadLease {
    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(4);

    /** Longer than a confirmation is valid, because the two keepers' clocks may run at different rates. */
    private static final long OUTLASTED_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long ROUND_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long WITNESSES_KEPT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_WITNESSES = 31;

    /** How far this keeper is in shutting out its predecessors' reads. */
    private enum Takeover {
        FENCING,
        WAITING,
        DONE
    }

    private record Round(long sentAtNs, List<Answer> answers) {}

    private final DaemonCalls calls;
    private final ChunkMap chunks;
    private final Lease lease;
    private final Fencing fencing;
    private final Listings listings;
    private final List<Round> rounds = new ArrayList<>();
    private Takeover takeover = Takeover.FENCING;
    private long fencedAtNs;
    private @Nullable Long confirmedAtNs;
    private @Nullable Long lastRoundAtNs;

    /** Kept for a while, because drawing them sorts all chunks. */
    private List<Chunk> witnesses = List.of();

    private long witnessesDrawnAtNs;

    ReadLease(
            final DaemonCalls calls,
            final ChunkMap chunks,
            final Lease lease,
            final Fencing fencing,
            final Listings listings) {
        this.calls = calls;
        this.chunks = chunks;
        this.lease = lease;
        this.fencing = fencing;
        this.listings = listings;
    }

    /** Returns whether it is certain that no successor has acknowledged a write yet. */
    boolean admitsReads() {
        return isConfirmedSince(lease.nowNs() - VALID_NS);
    }

    /** Returns whether it is certain that no predecessor still reads. */
    boolean admitsWrites() {
        return takeover == Takeover.DONE;
    }

    private boolean isConfirmedSince(final long timeNs) {
        return lease.isConfirmedSince(timeNs) || (confirmedAtNs != null && confirmedAtNs - timeNs >= 0);
    }

    /** Asks the witnesses when that is due. {@code isInUse} says whether any read or write is unfinished. */
    void poll(final boolean isInUse, final long nowNs) {
        if (!rounds.isEmpty()) {
            rounds.removeIf(round -> count(round, nowNs));
        }
        if (takeover != Takeover.DONE) {
            advanceTakeover(nowNs);
        }
        final boolean isNeeded = takeover == Takeover.FENCING || (isInUse && !isConfirmedSince(nowNs - VALID_NS / 2));
        if (isNeeded && fencing.isReady() && (lastRoundAtNs == null || nowNs - lastRoundAtNs >= ROUND_INTERVAL_NS)) {
            lastRoundAtNs = nowNs;
            rounds.add(new Round(nowNs, askWitnesses(nowNs)));
        }
    }

    private void advanceTakeover(final long nowNs) {
        // A disk is fenced before it is listed.
        final boolean areAllFenced = lease.isStarted() && listings.neverListed().isEmpty();
        if (areAllFenced || (takeover == Takeover.WAITING && nowNs - fencedAtNs >= OUTLASTED_NS)) {
            takeover = Takeover.DONE;
        }
    }

    private List<Answer> askWitnesses(final long nowNs) {
        if (witnesses.isEmpty() || nowNs - witnessesDrawnAtNs >= WITNESSES_KEPT_NS) {
            witnessesDrawnAtNs = nowNs;
            // By a hash, so that the sample covers all racks, and changes little when disks come or go.
            witnesses = chunks.all().stream()
                    .filter(chunk -> !chunk.isLost())
                    .sorted(Comparator.comparingInt(chunk -> Hashing.hash(chunk.id())))
                    .limit(MAX_WITNESSES)
                    .toList();
        }
        return witnesses.stream()
                .map(chunk -> new Answer(chunk.id(), calls.fence(chunk, fencing.epoch())))
                .toList();
    }

    /** Counts a round's answers, and returns whether it has ended. */
    private boolean count(final Round round, final long nowNs) {
        int answered = 0;
        int confirmed = 0;
        for (final Answer answer : round.answers) {
            if (answer.isDone()) {
                answered++;
                final Outcome outcome = answer.outcome(0, 0);
                confirmed += outcome == Outcome.MATCH ? 1 : 0;
                if (outcome == Outcome.FENCED) {
                    fencing.onAnswer(answer.reply().epoch());
                }
            }
        }
        final int asked = round.answers.size();
        if (takeover == Takeover.FENCING && confirmed > 0 && 2 * confirmed >= asked) {
            takeover = Takeover.WAITING;
            fencedAtNs = nowNs;
        }
        if (2 * confirmed > asked && (confirmedAtNs == null || round.sentAtNs - confirmedAtNs > 0)) {
            confirmedAtNs = round.sentAtNs;
        }
        return answered == asked || 2 * confirmed > asked;
    }
}
