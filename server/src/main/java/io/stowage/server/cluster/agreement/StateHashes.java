package io.stowage.server.cluster.agreement;

import io.stowage.codecs.MemberStateHashDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.engine.Engine;
import io.stowage.engine.snapshot.SlicedStateHash;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.OutdatedClients;
import io.stowage.server.session.Secrets;
import org.agrona.DirectBuffer;

/**
 * Detects divergence by comparing this member's state hash with those of the others. All members start a
 * {@link SlicedStateHash} at the same positions: the first entry of each term, each multiple of the hash interval, and
 * the entry after a member joins. They publish the results through the log. A member whose hash differs from the
 * majority's writes a marker file and stops.
 *
 * <p>Each hash comes with the feature level that the member accepts. Once all accept a higher one, the leader raises it
 * ({@code FeatureLevelUpgrade}). Confined to the service thread.
 */
public final class StateHashes {
    /** Mixes the engine's position into the hash. It is odd, so that different positions give different products. */
    private static final long POSITION_FACTOR = 0x9E37_79B9_7F4A_7C15L;

    /**
     * A special log position in a state hash message, which announces that its sender has joined. No hash is taken
     * there.
     */
    private static final long JOINED = 0;

    private static final int MIN_BLOCK_LENGTH = FirstBlock.length(MemberStateHashDecoder.class);

    private static final String ADVICE_WITHOUT_MAJORITY =
            "all members stop, because no state has a majority: keep all data directories, find the"
                    + " cause with 'stowage journal diff --other', and restore all members from one of them ('The"
                    + " majority is lost' in docs/operating/backup.md)";

    private final ClusterMemberContext ctx;
    private final StateHashPublisher hashPublisher;
    private final Engine engine;
    private final MemberLimits limits;
    private final ClusterReplies replies;
    private final SlicedStateHash state;
    private final StateHashVotes votes;
    private final AgreedLevels levels;
    private final OutdatedClients outdated;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MemberStateHashDecoder vote = new MemberStateHashDecoder();
    private long nextPosition = Long.MAX_VALUE;
    private long begunPosition;
    /**
     * Whether the next comparison restarts a hash in progress. Periodic comparisons do not, or none would finish with a
     * short interval.
     */
    private boolean isUrgent;

    private boolean waitsForClients;
    private boolean isJoining;
    /**
     * Whether the log has reached a state hash that this member sent since its last start. Settings mismatches before
     * that are ignored, because they may have been corrected since.
     */
    private boolean hasSeenOwnVote;

    private long voteCount;
    private long agreementCount;

    public StateHashes(
            final ClusterMemberContext ctx,
            final StateHashPublisher hashPublisher,
            final Engine engine,
            final MemberLimits limits,
            final ClusterReplies replies) {
        this.ctx = ctx;
        this.hashPublisher = hashPublisher;
        this.engine = engine;
        this.limits = limits;
        this.replies = replies;
        this.outdated = ctx.sessions().access().outdated();
        this.state = engine.slicedStateHash(SlicedStateHash.SLICE_BYTES);
        this.levels = new AgreedLevels(ctx.members().size());
        this.votes = new StateHashVotes(ctx.members().size(), ctx.members().indexOf(ctx.memberId()), limits::rulesHash);
    }

    /**
     * Discards the reported settings hashes when a leadership term begins. With several members, also schedules a
     * comparison of state hashes at the term's first entry, so that a diverged member cannot lead for long.
     */
    public void beginTerm(final long position) {
        votes.beginTerm();
        if (ctx.members().size() > 1) {
            compareAt(position);
        }
    }

    /**
     * Makes this member announce that it has joined, once it applies its next log entry. The announcement makes all
     * members compare their state hashes.
     */
    public void join() {
        isJoining = true;
        compareAt(JOINED);
    }

    private void compareAt(final long position) {
        nextPosition = position;
        isUrgent = true;
    }

    private void waitForNext(final long position) {
        final long interval = ctx.hashIntervalBytes();
        nextPosition =
                interval == 0 || ctx.members().size() == 1 ? Long.MAX_VALUE : (position / interval + 1) * interval;
    }

    /**
     * Starts to hash the state if a comparison is due at this position of the replicated log, or hashes the next slice
     * if one is in progress. Publishes the hash when it is complete. The engine's own position is part of the hash. On
     * the hot path.
     */
    public void onPosition(final long position) {
        if (position >= nextPosition ? onDue(position) : state.advance()) {
            final long hash = state.value() ^ engine.position() * POSITION_FACTOR;
            votes.open(begunPosition, hash);
            hashPublisher.publishHash(begunPosition, hash, limits.rulesHash(), agreedLevel());
        }
    }

    /**
     * Starts the state hash that is due, schedules the next, and queues any pending join announcement. A hash in
     * progress is restarted after a join or a new term, and otherwise continued. Returns whether the hash is complete.
     */
    private boolean onDue(final long position) {
        if (isJoining) {
            isJoining = false;
            hashPublisher.publishHash(JOINED, 0, limits.rulesHash(), agreedLevel());
        }
        waitForNext(position);
        if (state.isRunning() && !isUrgent) {
            return state.advance();
        }
        isUrgent = false;
        begunPosition = position;
        return state.begin();
    }

    private int agreedLevel() {
        return ctx.upgradePolicy().agreedLevel(engine.level());
    }

    /**
     * Counts a member's reported state hash; the leader also replies, and raises the feature level once all members
     * accept a higher one. Truncated and wrongly authenticated reports do not count. Throws if this member's state or
     * settings differ from the majority's, or if all have reported and no state has a majority.
     */
    public void onVote(final ClusterSession session, final DirectBuffer buffer, final int offset) {
        header.wrap(buffer, offset);
        vote.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        final long correlationId = vote.header().correlationId();
        if (header.blockLength() < MIN_BLOCK_LENGTH) {
            if (replies.isLeading()) {
                replies.refuse(
                        session,
                        correlationId,
                        engine.position(),
                        ResultCode.MALFORMED,
                        Reason.TRUNCATED,
                        MIN_BLOCK_LENGTH,
                        header.blockLength());
            }
            return;
        }
        final long voter = vote.member();
        if (!isAuthenticatedAs(session, (int) voter)) {
            if (replies.isLeading()) {
                replies.refuse(
                        session,
                        correlationId,
                        engine.position(),
                        ResultCode.NOT_AUTHORISED,
                        Reason.SENDER_MISMATCH,
                        Integer.toUnsignedLong(session.sender()),
                        Secrets.senderOf((int) voter));
            }
            return;
        }
        if (replies.isLeading()) {
            replies.accept(session, correlationId, engine.position());
        }
        hasSeenOwnVote |= voter == ctx.memberId() && hashPublisher.isFromThisRun(correlationId);
        final long position = vote.position();
        if (position == JOINED) {
            compareAt(JOINED);
            return;
        }
        final long hash = vote.hash();
        final long rulesHash = vote.rulesHash();
        final int member = ctx.members().indexOf((int) voter);
        final int level = vote.level() == MemberStateHashDecoder.levelNullValue() ? FeatureLevel.V0_1 : vote.level();
        levels.onReport(member, position, level, LoggedLimits.decode(vote.limits(), vote.limit()));
        engine.levelHeldBy(levels.heldBy());
        count(member, position, hash, rulesHash);
        proposeRaise();
    }

    /**
     * On the leader, proposes the feature level and the limits that all members accept. The first limits in a log are
     * those of its earlier entries, so that a replay can check what it has assumed.
     */
    public void proposeRaise() {
        final int agreed = levels.commonLevel();
        final int level = Math.min(agreed, outdated.highestLevel(engine));
        waitsForClients = level < agreed;
        final LoggedLimits logged = engine.loggedLimits();
        final LoggedLimits next = logged == null ? limits.inEffect() : levels.commonLimits(logged);
        final boolean changesLimits = level >= FeatureLevel.V0_6 && !next.equals(logged);
        if (replies.isLeading() && (level > engine.level() || changesLimits)) {
            hashPublisher.raiseLevel(level, next);
        }
    }

    /**
     * On the leader, asks the members to report again once no outdated client holds the level. Their last reports may
     * be old, and one of them may have been stopped for a downgrade since.
     */
    public void work() {
        if (waitsForClients && outdated.highestLevel(engine) == FeatureLevel.NEWEST) {
            waitsForClients = false;
            if (replies.isLeading()) {
                hashPublisher.publishHash(JOINED, 0, limits.rulesHash(), agreedLevel());
            }
        }
    }

    /**
     * Returns whether the session authenticated as the given member. At feature level 1, sender 0 is also accepted,
     * because the logs of version 0.1 have no ID there.
     */
    private boolean isAuthenticatedAs(final ClusterSession session, final int member) {
        return session.sender() == Secrets.senderOf(member)
                || (session.sender() == 0 && engine.level() < FeatureLevel.V0_2);
    }

    /** Returns the number of reported state hashes that have been counted, including this member's own reports. */
    public long votes() {
        return voteCount;
    }

    /**
     * Returns the number of log positions at which a majority of the members, which may include this one, reported this
     * member's state hash.
     */
    public long agreements() {
        return agreementCount;
    }

    private void count(final int member, final long position, final long hash, final long rulesHash) {
        if (hasSeenOwnVote && position == begunPosition) {
            limits.compare(rulesHash);
        }
        final StateHashVotes.Outcome outcome = votes.vote(member, position, hash, rulesHash);
        switch (outcome) {
            case IGNORED -> {}
            case OPEN -> voteCount++;
            case AGREED -> {
                voteCount++;
                agreementCount++;
            }
            case DIFFERS ->
                throw stop(
                        HostDirectory.DIVERGED_ADVICE,
                        "the state of this member differs from the majority's at position " + position
                                + " of the log (its hash is " + Long.toHexString(votes.ownHash()) + ", theirs "
                                + Long.toHexString(votes.majorityHash()) + ")");
            case SETTINGS_DIFFER -> {
                if (hasSeenOwnVote) {
                    throw limits.onSettingsDiffer();
                }
            }
            case NO_MAJORITY ->
                throw stop(
                        ADVICE_WITHOUT_MAJORITY,
                        "no majority of the members has the same state at position " + position
                                + " of the log (the hash of this member is " + Long.toHexString(votes.ownHash()) + ")");
        }
    }

    private ServerException stop(final String advice, final String what) {
        HostDirectory.markDiverged(ctx.directory(), what + "; " + advice);
        return new ServerException(what + "; " + advice);
    }
}
