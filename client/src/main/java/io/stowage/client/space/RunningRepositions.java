package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.EndRepositionsEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.Blank;
import java.util.ArrayDeque;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the running copies by their server-assigned numbers, and reports their ends so that the server frees their
 * slots. {@code EndRepositions} is idempotent, so it is resent until answered.
 *
 * <p>After a lost reply or a restart, the server may count copies that are not running. Once a report with a higher
 * version has been applied, none of them can start any more, and this class reports all numbers except the known ones
 * as ended.
 *
 * <p>At feature level 1, the server tracks no slots and assigns no numbers. The copies then get negative local numbers, which are
 * never sent.
 */
final class RunningRepositions {
    private static final long NONE = 0;
    private static final int FIELDS = 3;
    private static final int OVERHEAD = MessageHeaderEncoder.ENCODED_LENGTH
            + EndRepositionsEncoder.BLOCK_LENGTH
            + EndRepositionsEncoder.EndedEncoder.sbeHeaderSize();
    private static final int ENTRY_LENGTH = EndRepositionsEncoder.EndedEncoder.sbeBlockLength();

    /** One running segment copy: its identifying number, and the space reserved at its destination. */
    static final class Running {
        private long number;
        private long version;
        private int chunk;
        private int spaceClass;
        private long segmentBytes;
        private boolean hasEnded;
        private boolean isStopRequested;

        private Running() {}

        private boolean matches(
                final long ofVersion,
                final int toChunk,
                final int ofClass,
                final long ofBytes,
                final ExtentLedger ledger) {
            return chunk == toChunk
                    && spaceClass == ofClass
                    && segmentBytes == ofBytes
                    && (version == ofVersion || (ledger.isCovered(version) && ledger.isCovered(ofVersion)));
        }

        long version() {
            return version;
        }

        int chunk() {
            return chunk;
        }

        int spaceClass() {
            return spaceClass;
        }

        long segmentBytes() {
            return segmentBytes;
        }
    }

    private final ExtentSettings settings;
    private final CommandIdentity identity;
    private final ExtentLedger ledger;
    private final SpaceReport report;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final EndRepositionsEncoder message = new EndRepositionsEncoder();
    private final Long2ObjectHashMap<Running> running = new Long2ObjectHashMap<>();

    /** Entries of ended copies, kept for reuse. */
    private final ArrayDeque<Running> spare = new ArrayDeque<>();

    /**
     * The queue of ended copies to report, oldest first. Each entry is three values: the first and last number of a
     * range, and a space version. Only copies reserved below that version have ended; 0 means any version.
     */
    private final LongArrayList endedRanges = new LongArrayList();

    private final LongArrayList matching = new LongArrayList();

    /** The number of running copies that hold slots (concurrency permits) on the server. */
    private int counted;

    /** The lowest, and thus most recent, locally assigned number. */
    private long lastLocalNumber;

    /** The index of the first entry in {@code endedRanges} that the server has not acknowledged. */
    private int acknowledged;

    /**
     * The version of the space report that must be applied before copies that only the server counts as running can be
     * ended; 0 if none are suspected.
     */
    private long settledBy;

    private long awaitedCorrelationId = NONE;
    private long deadlineNs;
    private int entriesInFlight;
    private boolean isComparable;

    RunningRepositions(
            final ExtentSettings settings,
            final CommandIdentity identity,
            final ExtentLedger ledger,
            final SpaceReport report) {
        this.settings = settings;
        this.identity = identity;
        this.ledger = ledger;
        this.report = report;
    }

    int count() {
        return counted;
    }

    /** Adds a copy to which the server assigned no number, and returns its negative local number. */
    long addWithLocalNumber(final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        final long number = lastLocalNumber - 1;
        add(number, version, chunk, spaceClass, segmentBytes);
        return number;
    }

    /**
     * Starts tracking a running segment copy to {@code chunk}, reserved under the space version {@code version}. Does
     * nothing if its id, {@code number}, is 0, as at feature level 1.
     */
    void add(final long number, final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        if (number != NONE) {
            final Running added = spare.isEmpty() ? new Running() : spare.remove();
            added.number = number;
            added.version = version;
            added.chunk = chunk;
            added.spaceClass = spaceClass;
            added.segmentBytes = segmentBytes;
            added.hasEnded = false;
            added.isStopRequested = false;
            final boolean isNew = running.put(number, added) == null;
            counted += isNew && number > 0 ? 1 : 0;
            lastLocalNumber = Math.min(lastLocalNumber, number);
            isComparable = false;
        }
    }

    /**
     * Stops tracking a segment copy and, if the server assigned its number, queues the report of its end, which frees
     * its concurrency permits. Returns its entry, which is valid until the next copy is added, or null if the number is
     * not running.
     */
    @Nullable
    Running end(final long number) {
        final Running found = running.remove(number);
        if (found != null) {
            if (number > 0) {
                counted--;
                queueEnded(number, number, 0);
            }
            spare.add(found);
        }
        return found;
    }

    /**
     * Ends a copy that is identified only by its destination. Several matching copies cannot be distinguished, and may
     * hold slots at different sources, so their ends are reported only once all of them have ended.
     */
    void endMatching(final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        Running ended = null;
        int left = 0;
        for (final Running each : running.values()) {
            if (each.matches(version, chunk, spaceClass, segmentBytes, ledger) && !each.hasEnded) {
                ended = each;
                left++;
            }
        }
        if (ended == null) {
            return;
        }
        ended.hasEnded = true;
        if (left == 1) {
            matching.clear();
            for (final Running each : running.values()) {
                if (each.matches(version, chunk, spaceClass, segmentBytes, ledger)) {
                    matching.addLong(each.number);
                }
            }
            for (int i = 0; i < matching.size(); i++) {
                end(matching.getLong(i));
            }
        }
    }

    /**
     * Notifies the listener that each running copy with a server-assigned number up to and including {@code last} must
     * stop, oldest first. No copy is named twice, even across calls.
     */
    void stopUpTo(final long last, final ExtentListener listener) {
        for (final long number : countedNumbers()) {
            // The listener may have ended it meanwhile.
            final Running each = running.get(number);
            if (number <= last && each != null && !each.isStopRequested) {
                each.isStopRequested = true;
                listener.onStopReposition(number);
            }
        }
    }

    private long[] countedNumbers() {
        return running.keySet().stream()
                .mapToLong(Long::longValue)
                .filter(number -> number > 0)
                .sorted()
                .toArray();
    }

    /**
     * Schedules the release of orphaned copies (those that only the server considers running) if, at the start of a
     * session, it counts more running copies than this client. The surplus may just be copies that ended recently.
     */
    void onConnected(final long serverCount) {
        if (serverCount > counted) {
            scheduleOrphanCleanup();
        }
    }

    /**
     * Records, as a heartbeat is sent, whether the server has acknowledged the end of every finished copy. Only then
     * can the reply's count of running copies be compared with this client's, to detect leaked ones.
     */
    void onHeartbeatSent() {
        isComparable = acknowledged == endedRanges.size();
    }

    /**
     * Schedules the release of orphaned copies if a heartbeat reply counts more running copies than this client, as
     * when a request reached the server twice. Does nothing if a copy has started or ended since the heartbeat was
     * sent, or an end was unacknowledged then.
     */
    void onHeartbeatReply(final long serverCount) {
        if (isComparable && serverCount > counted) {
            scheduleOrphanCleanup();
        }
    }

    /**
     * Schedules a space report, after which the copies that the server counts as running but this client does not know
     * are ended. Does nothing if such a cleanup is already pending. Needed after a lost reply, for example.
     */
    void scheduleOrphanCleanup() {
        if (settledBy == 0) {
            // Copies that are orphaned after this are detected by later heartbeats.
            settledBy = ledger.version() + 1;
            report.schedule();
        }
    }

    void onDisconnected() {
        awaitedCorrelationId = NONE;
    }

    boolean awaits(final long correlationId) {
        return awaitedCorrelationId != NONE && awaitedCorrelationId == correlationId;
    }

    /**
     * Handles the reply to {@code EndRepositions}: the ended copies in that message are not reported again. The result
     * code is irrelevant, because a server that refuses the message does not track running copies.
     */
    void onReply() {
        awaitedCorrelationId = NONE;
        acknowledged += entriesInFlight * FIELDS;
        if (acknowledged == endedRanges.size()) {
            endedRanges.clear();
            acknowledged = 0;
        }
    }

    int poll(final FrameSink out, final long nowNs) {
        if (awaitedCorrelationId != NONE && nowNs - deadlineNs < 0) {
            return 0;
        }
        if (settledBy != 0 && report.acceptedVersion() >= settledBy) {
            settledBy = 0;
            endUnknown(report.acceptedVersion());
        }
        return acknowledged == endedRanges.size() ? 0 : send(out, nowNs);
    }

    /**
     * Queues a report that all segment copies reserved under a space version lower than {@code below} have ended,
     * except those known to be running, so that the server frees their concurrency permits. The copy numbers are queued
     * as ranges, from the highest down.
     */
    private void endUnknown(final long below) {
        final long[] known = countedNumbers();
        long last = Long.MAX_VALUE;
        for (int i = known.length - 1; i >= 0; i--) {
            endUnknown(known[i] + 1, last, below);
            last = known[i] - 1;
        }
        endUnknown(1, last, below);
    }

    private void endUnknown(final long first, final long last, final long below) {
        if (first <= last) {
            queueEnded(first, last, below);
        }
    }

    private void queueEnded(final long first, final long last, final long below) {
        endedRanges.addLong(first);
        endedRanges.addLong(last);
        endedRanges.addLong(below);
        isComparable = false;
    }

    /**
     * Reports ended copies to the server: sends the oldest unacknowledged ranges of copy numbers that have the same
     * space version limit and fit into one message. Returns 1 if it was sent, otherwise 0.
     */
    private int send(final FrameSink out, final long nowNs) {
        final int maxEntries =
                Math.clamp((out.maxFrameLength() - OVERHEAD) / ENTRY_LENGTH, 1, settings.maxRowsPerMessage());
        final long below = endedRanges.getLong(acknowledged + 2);
        final long correlationId = identity.nextCorrelationId();
        Blank.message(message, buffer, messageHeader);
        identity.writeTo(message.header(), correlationId);
        int count = 0;
        for (int at = acknowledged;
                at < endedRanges.size() && count < maxEntries && endedRanges.getLong(at + 2) == below;
                at += FIELDS) {
            count++;
        }
        final EndRepositionsEncoder.EndedEncoder entries =
                message.version(below).endedCount(count);
        for (int at = acknowledged; at < acknowledged + count * FIELDS; at += FIELDS) {
            entries.next().first(endedRanges.getLong(at)).last(endedRanges.getLong(at + 1));
        }
        if (out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength()) < 0) {
            return 0;
        }
        awaitedCorrelationId = correlationId;
        deadlineNs = nowNs + settings.requestTimeoutNs();
        entriesInFlight = count;
        return 1;
    }
}
