package io.stowage.server.cluster.agreement;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Who found which hash at which position of the log, for the newest positions at which hashes are taken. A hash that a majority of the
 * members found is what the state should be. With it each tells the hash of its rules, the settings that must be the same on all: a member
 * whose rules are not those of a majority has to go too. Rules can only change while members stand still, and so between two terms: what was
 * told of them in an earlier term counts no more. Single-threaded.
 */
final class StateHashVotes {
    /** Positions that are remembered: a member that is slower than that is not compared. */
    static final int REMEMBERED = 8;

    private static final long NOWHERE = -1;

    /** What a vote has led to. */
    enum Outcome {
        /** Nothing is known of that position, or of that member. */
        IGNORED,
        /** No majority yet, or it was known before. */
        OPEN,
        /** With this vote, a majority has the hash of this member. */
        AGREED,
        /** A majority has another hash than this member. */
        DIFFERS,
        /** A majority has other rules than this member. */
        OTHER_RULES,
        /** All members have told their hash, and no majority has the same. */
        SCATTERED
    }

    private final int members;
    private final int self;
    private final long ownRules;
    private final Ballot[] ballots = new Ballot[REMEMBERED];
    private int nextBallot;
    private long majorityHash;
    private long ownHash;

    /** The hashes at one position. */
    private static final class Ballot {
        private final boolean[] hasVoted;
        private final boolean[] hasToldRules;
        private final long[] hashes;
        private final long[] rules;
        private long position = NOWHERE;
        private long own;
        private boolean isAgreed;

        private Ballot(final int members) {
            hasVoted = new boolean[members];
            hasToldRules = new boolean[members];
            hashes = new long[members];
            rules = new long[members];
        }

        private void begin(final long newPosition, final long ownHash) {
            position = newPosition;
            own = ownHash;
            isAgreed = false;
            Arrays.fill(hasVoted, false);
            Arrays.fill(hasToldRules, false);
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

        private int membersWithRules(final long value) {
            return count(hasToldRules, rules, value);
        }

        private static int count(final boolean[] hasTold, final long[] told, final long value) {
            int count = 0;
            for (int i = 0; i < told.length; i++) {
                count += hasTold[i] && told[i] == value ? 1 : 0;
            }
            return count;
        }
    }

    /**
     * Without votes.
     *
     * @param self number of this member, from 0.
     */
    StateHashVotes(final int members, final int self, final long ownRules) {
        this.members = members;
        this.self = self;
        this.ownRules = ownRules;
        for (int i = 0; i < REMEMBERED; i++) {
            ballots[i] = new Ballot(members);
        }
    }

    /** Another term begins. */
    void beginTerm() {
        for (final Ballot ballot : ballots) {
            Arrays.fill(ballot.hasToldRules, false);
        }
    }

    /** This member has come to a position, and found a hash; it counts once it was told like the others'. */
    void open(final long position, final long hash) {
        ballots[nextBallot].begin(position, hash);
        nextBallot = (nextBallot + 1) % REMEMBERED;
    }

    /**
     * A member tells its hash. The first one stands; by which rules it was found may be told once more in each term.
     *
     * @param member number of the member, from 0; -1: none of them.
     */
    Outcome vote(final int member, final long position, final long hash, final long rules) {
        final Ballot ballot = ballotAt(position);
        if (ballot == null || member < 0) {
            return Outcome.IGNORED;
        }
        if (ballot.hasToldRules[member]) {
            return Outcome.IGNORED;
        }
        if (!ballot.hasVoted[member]) {
            ballot.hasVoted[member] = true;
            ballot.hashes[member] = hash;
        }
        ballot.rules[member] = rules;
        ballot.hasToldRules[member] = true;
        ownHash = ballot.own;
        if (hasOtherRules(ballot)) {
            return Outcome.OTHER_RULES;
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
        return ballot.votes() == members && !ballot.isAgreed ? Outcome.SCATTERED : Outcome.OPEN;
    }

    private boolean hasOtherRules(final Ballot ballot) {
        // When its log is replayed, a member comes upon votes of its own that it gave by other rules.
        if (!ballot.hasToldRules[self] || ballot.rules[self] != ownRules) {
            return false;
        }
        for (int i = 0; i < members; i++) {
            if (ballot.hasToldRules[i]
                    && ballot.rules[i] != ownRules
                    && ballot.membersWithRules(ballot.rules[i]) > members / 2) {
                return true;
            }
        }
        return false;
    }

    /** The hash of the majority at the position of the last vote that agreed or differed. */
    long majorityHash() {
        return majorityHash;
    }

    /** This member's own hash at the position of the last vote. */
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
