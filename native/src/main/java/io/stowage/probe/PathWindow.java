package io.stowage.probe;

import java.net.InetSocketAddress;
import java.util.stream.LongStream;

/** The newest packets to one peer, and what became of them. */
final class PathWindow {
    private static final long NO_ANSWER = -1;
    private static final int PER_MILLE = 1_000;
    /** Whoever leaves so many packets in a row without an answer was away, as for a restart: that is no fault of the path. */
    private static final int AWAY_COUNT = 4;

    private final InetSocketAddress peer;
    private final long[] sentNs;
    private final long[] roundTripNs;
    private long nextSequence;
    /** What was sent before was sent while the peer was away. */
    private long firstSequence;

    /** An empty window. */
    PathWindow(final InetSocketAddress peer, final int packetCount) {
        this.peer = peer;
        sentNs = new long[packetCount];
        roundTripNs = new long[packetCount];
    }

    /** The other node. */
    InetSocketAddress peer() {
        return peer;
    }

    /** The number of the packet to be sent next: one more than of the packet before. */
    long nextSequence() {
        return nextSequence;
    }

    /** Remembers the next packet in place of the oldest. */
    void onSent(final long nowNs) {
        final int index = index(nextSequence);
        sentNs[index] = nowNs;
        roundTripNs[index] = NO_ANSWER;
        nextSequence++;
    }

    /**
     * Remembers the first answer to a packet that is still in the window. Also a late one: the path is slow then, but
     * loses nothing.
     *
     * @param packetSentNs when it was sent, as the answer says
     */
    void onAnswer(final long sequence, final long packetSentNs, final long nowNs) {
        final int index = index(sequence);
        final boolean isInWindow = sequence < nextSequence && sequence >= nextSequence - sentNs.length;
        if (isInWindow && sentNs[index] == packetSentNs && roundTripNs[index] == NO_ANSWER) {
            roundTripNs[index] = Math.max(0, nowNs - packetSentNs);
            if (wasAwayBefore(sequence)) {
                firstSequence = sequence;
            }
        }
    }

    private boolean wasAwayBefore(final long sequence) {
        final long oldest = Math.max(firstSequence, nextSequence - sentNs.length);
        if (sequence - AWAY_COUNT < oldest) {
            return false;
        }
        for (long before = sequence - AWAY_COUNT; before < sequence; before++) {
            if (roundTripNs[index(before)] != NO_ANSWER) {
                return false;
            }
        }
        return true;
    }

    /**
     * Sums it up.
     *
     * @param answerLimitNs how long an answer may take before its packet counts as lost
     */
    PathReport report(final long readNs, final long answerLimitNs) {
        final long oldest = Math.max(firstSequence, nextSequence - sentNs.length);
        final long[] answers = LongStream.range(oldest, nextSequence)
                .map(sequence -> roundTripNs[index(sequence)])
                .filter(ns -> ns != NO_ANSWER)
                .sorted()
                .toArray();
        int lostCount = 0;
        for (long sequence = oldest; sequence < nextSequence; sequence++) {
            final int index = index(sequence);
            if (roundTripNs[index] == NO_ANSWER && readNs - sentNs[index] >= answerLimitNs) {
                lostCount++;
            }
        }
        final int packetCount = answers.length + lostCount;
        return new PathReport(
                peer,
                packetCount,
                packetCount == 0
                        ? Reading.unavailable("no answer is due yet")
                        : Reading.measured(PER_MILLE * lostCount / packetCount),
                answers.length == 0
                        ? Reading.unavailable("no answer came of late")
                        : Reading.measured(answers[answers.length / 2]));
    }

    private int index(final long sequence) {
        return (int) Math.floorMod(sequence, (long) sentNs.length);
    }
}
