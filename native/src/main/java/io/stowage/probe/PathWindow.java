package io.stowage.probe;

import java.net.InetSocketAddress;
import java.util.stream.LongStream;

/** A sliding window of the latest packets to one peer, with their send and round-trip times. */
final class PathWindow {
    private static final long NO_REPLY = -1;
    private static final int PER_MILLE = 1_000;
    /**
     * If a peer replies after missing this many packets in a row, it is assumed to have been down, as for a restart.
     * Those losses do not count against the path.
     */
    private static final int OUTAGE_PACKET_COUNT = 4;

    private final InetSocketAddress peer;
    private final long[] sentNs;
    private final long[] roundTripNs;
    private long nextSequence;
    /** The first packet that counts in reports. Earlier ones were sent before the end of the peer's last outage. */
    private long firstSequence;

    PathWindow(final InetSocketAddress peer, final int packetCount) {
        this.peer = peer;
        sentNs = new long[packetCount];
        roundTripNs = new long[packetCount];
    }

    InetSocketAddress peer() {
        return peer;
    }

    /** Returns the sequence number of the next packet to send. */
    long nextSequence() {
        return nextSequence;
    }

    /**
     * Adds a sent packet to the window as unanswered, and advances the sequence number. Evicts the oldest packet if the
     * window is full.
     */
    void onSent(final long nowNs) {
        final int index = index(nextSequence);
        sentNs[index] = nowNs;
        roundTripNs[index] = NO_REPLY;
        nextSequence++;
    }

    /**
     * Stores the round-trip time of a packet's first reply, if the packet is still in the window. A late reply counts
     * too, because the path is then slow and not lossy. If the four preceding packets are unanswered, the peer is
     * assumed to have been down, and all earlier packets stop counting.
     *
     * @param packetSentNs the send time echoed in the reply, which must match
     */
    void onReply(final long sequence, final long packetSentNs, final long nowNs) {
        final int index = index(sequence);
        final boolean isInWindow = sequence < nextSequence && sequence >= nextSequence - sentNs.length;
        if (isInWindow && sentNs[index] == packetSentNs && roundTripNs[index] == NO_REPLY) {
            roundTripNs[index] = Math.max(0, nowNs - packetSentNs);
            if (wasDownBefore(sequence)) {
                firstSequence = sequence;
            }
        }
    }

    private boolean wasDownBefore(final long sequence) {
        final long oldest = Math.max(firstSequence, nextSequence - sentNs.length);
        if (sequence - OUTAGE_PACKET_COUNT < oldest) {
            return false;
        }
        for (long before = sequence - OUTAGE_PACKET_COUNT; before < sequence; before++) {
            if (roundTripNs[index(before)] != NO_REPLY) {
                return false;
            }
        }
        return true;
    }

    /**
     * Computes the loss and median round-trip time as of {@code readNs}.
     *
     * @param answerLimitNs the time after which a packet without a reply counts as lost
     */
    PathReport report(final long readNs, final long answerLimitNs) {
        final long oldest = Math.max(firstSequence, nextSequence - sentNs.length);
        final long[] answers = LongStream.range(oldest, nextSequence)
                .map(sequence -> roundTripNs[index(sequence)])
                .filter(ns -> ns != NO_REPLY)
                .sorted()
                .toArray();
        int lostCount = 0;
        for (long sequence = oldest; sequence < nextSequence; sequence++) {
            final int index = index(sequence);
            if (roundTripNs[index] == NO_REPLY && readNs - sentNs[index] >= answerLimitNs) {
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
