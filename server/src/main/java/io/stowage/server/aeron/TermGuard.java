package io.stowage.server.aeron;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Enforces two rules of Raft that Aeron Cluster 1.51 does not, by correcting incoming messages in the media driver.
 *
 * <ul>
 *   <li>A leader commits only what a majority has in its own term. Aeron also counts the position that a deposed leader reports for
 *       its old, uncommitted entries. Such a position is lowered to the start of the current term.
 *   <li>A member that has voted does not follow a leader of an earlier term, whose new entries the winner would truncate. It may if a
 *       majority still follows that leader after the ballot. A leader that needs such a member for its majority steps down.
 * </ul>
 */
public final class TermGuard {
    /** An unused SBE template ID, written into a message to make Aeron skip it. */
    private static final short IGNORED = 0;

    private static final long NONE = Aeron.NULL_VALUE;

    private final long settleNs;
    private final long longBallotNs;
    private final AtomicLong oldestTermToFollow = new AtomicLong(NONE);
    private volatile ReportedPositions positions = new ReportedPositions();

    // Written by the consensus module's thread.
    private volatile long ledTerm = NONE;
    private volatile boolean isElected;
    private volatile RecordingLog.@Nullable Entry openTerm;
    private long votedTerm = NONE;

    // Written by the thread that calls review.
    private volatile long termToEnd = NONE;
    private long reviewedTerm = NONE;
    private long reviewedSinceNs;
    private long unopposedAtNs = System.nanoTime();

    /**
     * Creates the guard.
     *
     * @param settleNs how long to wait before resolving a conflict between a leader and a member that voted in a later
     *     term. It must let the ballot end, and peer replies from before it expire.
     * @param longBallotNs how much longer a voter waits, because a candidate could still count its vote.
     */
    public TermGuard(final long settleNs, final long longBallotNs) {
        this.longBallotNs = longBallotNs;
        this.settleNs = settleNs;
    }

    /**
     * Sets the term of the member's last vote, as read from disk at startup, so that it does not follow a leader of an
     * earlier term. The candidate is not stored, so the vote is assumed to have been for another member.
     */
    public void onStart(final long storedTerm) {
        votedTerm = storedTerm;
        oldestTermToFollow.set(storedTerm);
    }

    /**
     * Gives the guard the members' log positions as a newly started consensus module stores them, so that it can cap
     * those reported in other terms.
     */
    void onLaunch(final ReportedPositions reported) {
        positions = reported;
    }

    /**
     * Records the terms in which this member leads and has voted. On a new leader, also caps the log positions that
     * followers reported in other terms. Called in each duty cycle of the consensus module; does not allocate.
     */
    public void observe(final ConsensusModule.Context module) {
        final long step = module.electionStateCounter().getPlain();
        final boolean isClosed = step == ElectionState.CLOSED.code();
        if (isClosed && isElected) {
            return;
        }
        if (module.clusterNodeRoleCounter().getPlain() != Cluster.Role.LEADER.code()) {
            ledTerm = NONE;
            openTerm = null;
        } else if (step >= ElectionState.LEADER_READY.code()) {
            final RecordingLog.Entry term = module.recordingLog().findLastTerm();
            ledTerm = term.leadershipTermId;
            openTerm = term;
            // Messages that arrived before the term's start was known have not been corrected.
            positions.limit(module.clusterMemberId(), term.leadershipTermId, term.termBaseLogPosition);
        } else if (ledTerm == NONE) {
            ledTerm = votedTerm;
        }
        final long stored = module.nodeStateFile().candidateTerm().candidateTermId();
        // This member's own failed candidacy elects no leader, so it does not count.
        if (stored != votedTerm && step >= ElectionState.FOLLOWER_BALLOT.code()) {
            oldestTermToFollow.set(stored);
        }
        votedTerm = stored;
        isElected = isClosed;
    }

    /** Returns whether this member, if it is a candidate, has a majority and no vote against it. Call after {@link #observe}. */
    public boolean hasMajority() {
        return !isElected && positions.haveElected(votedTerm);
    }

    /**
     * Resolves term conflicts that have outlasted the settling time. Allows this member to follow a majority-confirmed
     * leader despite its own vote in a later term. If this member leads without a majority while another has voted in a
     * later term, schedules its step-down.
     *
     * @param confirmedTerm the term of the leader that a majority follows, if there is one.
     * @param needsLaterVoter whether the leader of a term needs a member that has voted in a later one.
     */
    public void review(final Optional<Long> confirmedTerm, final LongPredicate needsLaterVoter, final long nowNs) {
        final long oldest = oldestTermToFollow.get();
        if (oldest != reviewedTerm) {
            reviewedTerm = oldest;
            reviewedSinceNs = nowNs;
        } else if (nowNs - reviewedSinceNs > settleNs + longBallotNs) {
            confirmedTerm.ifPresent(term -> oldestTermToFollow.compareAndSet(oldest, Math.min(oldest, term)));
        }
        final long led = ledTerm;
        if (led == NONE || !needsLaterVoter.test(led)) {
            unopposedAtNs = nowNs;
        }
        termToEnd = nowNs - unopposedAtNs > settleNs ? led : NONE;
    }

    /**
     * Rewrites the consensus messages of an incoming datagram in place: caps log positions from other terms,
     * suppresses announcements of leaders whose term precedes this member's vote, and triggers a pending step-down.
     */
    public void correct(final UnsafeBuffer datagram, final int length) {
        int frame = 0;
        while (frame + DataHeaderFlyweight.HEADER_LENGTH < length) {
            final int frameLength = FrameDescriptor.frameLength(datagram, frame);
            if (frameLength <= 0 || frameLength > length - frame) {
                return;
            }
            final int header = frame + DataHeaderFlyweight.HEADER_LENGTH;
            final int bodyLength = frame + frameLength - header - MessageHeaderDecoder.ENCODED_LENGTH;
            if (bodyLength > 0 && FrameDescriptor.frameFlags(datagram, frame) == FrameDescriptor.UNFRAGMENTED) {
                correctMessage(datagram, header, bodyLength);
            }
            frame += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    private void correctMessage(final UnsafeBuffer buffer, final int header, final int bodyLength) {
        final int templateOffset = header + MessageHeaderDecoder.templateIdEncodingOffset();
        final int template = buffer.getShort(templateOffset, LITTLE_ENDIAN);
        final int body = header + MessageHeaderDecoder.ENCODED_LENGTH;
        if (template == AppendPositionDecoder.TEMPLATE_ID && bodyLength >= AppendPositionDecoder.BLOCK_LENGTH) {
            limitPosition(
                    buffer,
                    body + AppendPositionDecoder.leadershipTermIdEncodingOffset(),
                    body + AppendPositionDecoder.logPositionEncodingOffset());
        } else if (template == CanvassPositionDecoder.TEMPLATE_ID
                && bodyLength >= CanvassPositionDecoder.BLOCK_LENGTH) {
            limitPosition(
                    buffer,
                    body + CanvassPositionDecoder.logLeadershipTermIdEncodingOffset(),
                    body + CanvassPositionDecoder.logPositionEncodingOffset());
            stepDownIfDue(buffer, templateOffset, body);
        } else if (template == NewLeadershipTermDecoder.TEMPLATE_ID
                && bodyLength >= NewLeadershipTermDecoder.BLOCK_LENGTH
                && buffer.getLong(body + NewLeadershipTermDecoder.leadershipTermIdEncodingOffset(), LITTLE_ENDIAN)
                        < oldestTermToFollow.get()) {
            buffer.putShort(templateOffset, IGNORED, LITTLE_ENDIAN);
        }
    }

    private void limitPosition(final UnsafeBuffer buffer, final int termOffset, final int positionOffset) {
        final RecordingLog.Entry term = openTerm;
        if (term != null
                && buffer.getLong(termOffset, LITTLE_ENDIAN) != term.leadershipTermId
                && buffer.getLong(positionOffset, LITTLE_ENDIAN) > term.termBaseLogPosition) {
            buffer.putLong(positionOffset, term.termBaseLogPosition, LITTLE_ENDIAN);
        }
    }

    /**
     * Triggers this leader's pending step-down, if any, by rewriting an incoming canvass message, because Aeron has no
     * call for that. The message becomes a vote request for the next term, which has the same layout, or a canvass from
     * the next term if the leader's election has not ended.
     */
    private void stepDownIfDue(final UnsafeBuffer canvass, final int templateOffset, final int body) {
        final long term = termToEnd;
        if (term == NONE || term != ledTerm) {
            return;
        }
        if (isElected) {
            canvass.putShort(templateOffset, (short) RequestVoteDecoder.TEMPLATE_ID, LITTLE_ENDIAN);
            canvass.putLong(body + RequestVoteDecoder.candidateTermIdEncodingOffset(), term + 1, LITTLE_ENDIAN);
        } else {
            canvass.putLong(body + CanvassPositionDecoder.logLeadershipTermIdEncodingOffset(), term + 1, LITTLE_ENDIAN);
        }
    }
}
