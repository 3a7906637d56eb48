package io.stowage.server.cluster.agreement;

import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tallies the state hashes that members report for the most recent comparison positions. The majority's hash defines
 * the correct state.
 *
 * <p>Each vote also carries a hash of the settings that must be the same on all members, and a member whose settings
 * differ from the majority's must stop too. Settings change only across restarts, so settings hashes from an earlier
 * term are discarded. Not thread-safe.
 */
final class StateHashVotes {
    /** The number of comparison positions kept. A member that lags further is not compared. */
    static final int MAX_BALLOTS = 8;

    private static final long NO_POSITION = -1;

    /** The result of counting a vote. */
    enum Outcome {
        /** The position or member is unknown, or the vote is a duplicate. */
        IGNORED,
        /** There is no majority yet, or agreement had already been reached. */
        OPEN,
        /** With this vote, a majority has the hash of this member. */
        AGREED,
        /** A majority has a different hash than this member. */
        DIFFERS,
        /** A majority has different settings than this member. */
        SETTINGS_DIFFER,
        /** All members have voted, and no hash has a majority. */
        NO_MAJORITY
    }

    private final int members;
    private final int self;
    private final LongSupplier ownSettingsHash;
    private final Ballot[] ballots = new Ballot[MAX_BALLOTS];
    private int nextBallot;
    private long majorityHash;
    private long ownHash;

    /** The state and settings hashes that the members have reported for one log position. */
    private static final class Ballot {
        private final boolean[] hasVoted;
        private final boolean[] hasReportedSettings;
        private final long[] hashes;
        private final long[] settingsHash;
        private long position = NO_POSITION;
        private long own;
        private boolean isAgreed;

        private Ballot(final int members) {
            hasVoted = new boolean[members];
            hasReportedSettings = new boolean[members];
            hashes = new long[members];
            settingsHash = new long[members];
        }

        private void begin(final long newPosition, final long ownHash) {
            position = newPosition;
            own = ownHash;
            isAgreed = false;
            Arrays.fill(hasVoted, false);
            Arrays.fill(hasReportedSettings, false);
        }

        private int votes() {
            int votes = 0;
            for (final boolean voted : hasVoted) {
                votes += voted ? 1 : 0;
            }
            return votes;
        }

        private int votesFor(final long hash) {
            return count(hasVoted, hashes, hash);
        }

        private int membersWithSettings(final long value) {
            return count(hasReportedSettings, settingsHash, value);
        }

        private static int count(final boolean[] hasReported, final long[] reported, final long value) {
            int count = 0;
            for (int i = 0; i < reported.length; i++) {
                count += hasReported[i] && reported[i] == value ? 1 : 0;
            }
            return count;
        }
    }

    /**
     * Creates an empty tally of state hashes.
     *
     * @param members the number of members.
     * @param self this member's index.
     * @param ownSettingsHash this member's hash of the settings that must match on all members.
     */
    StateHashVotes(final int members, final int self, final LongSupplier ownSettingsHash) {
        this.members = members;
        this.self = self;
        this.ownSettingsHash = ownSettingsHash;
        for (int i = 0; i < MAX_BALLOTS; i++) {
            ballots[i] = new Ballot(members);
        }
    }

    /**
     * Discards the hashes that members have reported of their settings, when a leadership term begins, because a
     * restart may have changed them. Reported state hashes are kept.
     */
    void beginTerm() {
        for (final Ballot ballot : ballots) {
            Arrays.fill(ballot.hasReportedSettings, false);
        }
    }

    /**
     * Starts to collect the members' state hashes for a log position, given this member's own. That hash counts as a
     * vote only when it arrives through the log, like the others.
     */
    void open(final long position, final long hash) {
        ballots[nextBallot].begin(position, hash);
        nextBallot = (nextBallot + 1) % MAX_BALLOTS;
    }

    /**
     * Counts the state hash and settings hash that a member reports for a log position, and returns the result of
     * comparing them with the others. A repeated report is ignored within a leadership term; in a later term, it
     * replaces only the settings hash.
     *
     * @param member the member's index, or -1 for an unknown member, which is ignored.
     */
    Outcome vote(final int member, final long position, final long hash, final long settingsHash) {
        final Ballot ballot = ballotAt(position);
        if (ballot == null || member < 0) {
            return Outcome.IGNORED;
        }
        if (ballot.hasReportedSettings[member]) {
            return Outcome.IGNORED;
        }
        if (!ballot.hasVoted[member]) {
            ballot.hasVoted[member] = true;
            ballot.hashes[member] = hash;
        }
        ballot.settingsHash[member] = settingsHash;
        ballot.hasReportedSettings[member] = true;
        ownHash = ballot.own;
        if (hasDifferentSettings(ballot)) {
            return Outcome.SETTINGS_DIFFER;
        }
        if (ballot.votesFor(hash) > members / 2) {
            majorityHash = hash;
            if (hash != ballot.own) {
                return Outcome.DIFFERS;
            }
            final boolean isNew = !ballot.isAgreed;
            ballot.isAgreed = true;
            return isNew ? Outcome.AGREED : Outcome.OPEN;
        }
        return ballot.votes() == members && !ballot.isAgreed ? Outcome.NO_MAJORITY : Outcome.OPEN;
    }

    private boolean hasDifferentSettings(final Ballot ballot) {
        // During replay, a member may see its own votes from a run with different settings.
        if (!ballot.hasReportedSettings[self] || ballot.settingsHash[self] != ownSettingsHash.getAsLong()) {
            return false;
        }
        for (int i = 0; i < members; i++) {
            if (ballot.hasReportedSettings[i]
                    && ballot.settingsHash[i] != ballot.settingsHash[self]
                    && ballot.membersWithSettings(ballot.settingsHash[i]) > members / 2) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the state hash of the last vote that was part of a majority for its log position, or 0 if there was none.
     */
    long majorityHash() {
        return majorityHash;
    }

    /** Returns this member's state hash at the log position of the most recently counted vote. */
    long ownHash() {
        return ownHash;
    }

    private @Nullable Ballot ballotAt(final long position) {
        for (final Ballot ballot : ballots) {
            if (ballot.position == position) {
                return ballot;
            }
        }
        return null;
    }
}
