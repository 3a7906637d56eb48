package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameSink;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.EndRepositionsEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.wire.Blank;
import java.util.ArrayDeque;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Repositions that hold slots, by the numbers that the server gave them, and the news that they have ended: told until the server has answered, for saying it
 * twice does no harm.
 *
 * <p>Where a reply was lost, or an earlier incarnation left something, the server counts repositions that nobody runs. Once a report has taken effect whose version
 * is above theirs, none of them can begin any more, and the server is told that all have ended but those that are known here.
 *
 * <p>A server that counts none gives no numbers. What it grants gets one of here, below 0, of which the server hears nothing.
 */
final class RunningRepositions {
    private static final long NONE = 0;
    private static final long NOT_GIVEN = ReserveForRepositionReplyDecoder.ItemsDecoder.repositionNullValue();
    private static final long NOT_COUNTED = ConnectEmReplyDecoder.repositionsNullValue();
    private static final int FIELDS = 3;
    private static final int OVERHEAD = MessageHeaderEncoder.ENCODED_LENGTH
            + EndRepositionsEncoder.BLOCK_LENGTH
            + EndRepositionsEncoder.EndedEncoder.sbeHeaderSize();
    private static final int ENTRY_LENGTH = EndRepositionsEncoder.EndedEncoder.sbeBlockLength();

    /** What the tables hold of a reposition. */
    static final class Running {
        private long number;
        private long version;
        private int chunk;
        private int spaceClass;
        private long segmentBytes;
        private boolean isToEnd;
        private boolean isToldToStop;

        private Running() {}

        private boolean isLike(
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

    /** Those that ended, to be used again. */
    private final ArrayDeque<Running> spare = new ArrayDeque<>();

    /** What is to be told, the oldest first: the lowest number that ended, the highest, and the space version below which; 0: whatever the version. */
    private final LongArrayList news = new LongArrayList();

    private final LongArrayList alike = new LongArrayList();

    /** How many of them hold slots at the server. */
    private int counted;

    /** The newest number that was given here. */
    private long lastOwn;

    /** Where the news begin: what stands before was heard. */
    private int heard;

    /** A report of this version settles what the server may count and nobody knows; 0: it counts nothing of the kind. */
    private long settledBy;

    private long awaitedCorrelationId = NONE;
    private long deadlineNs;
    private int underWay;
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

    /** Gives a number to a reposition that the server gave none. */
    long addOwn(final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        final long number = lastOwn - 1;
        add(number, version, chunk, spaceClass, segmentBytes);
        return number;
    }

    /** What has no number holds no slots: it was granted by a server that counts none. */
    void add(final long number, final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        if (number != NONE && number != NOT_GIVEN) {
            final Running added = spare.isEmpty() ? new Running() : spare.remove();
            added.number = number;
            added.version = version;
            added.chunk = chunk;
            added.spaceClass = spaceClass;
            added.segmentBytes = segmentBytes;
            added.isToEnd = false;
            added.isToldToStop = false;
            final boolean isNew = running.put(number, added) == null;
            counted += isNew && number > 0 ? 1 : 0;
            lastOwn = Math.min(lastOwn, number);
            isComparable = false;
        }
    }

    /** A reposition ended; null where none of this number ran. What is returned is valid until another one begins. */
    @Nullable
    Running end(final long number) {
        final Running found = running.remove(number);
        if (found != null) {
            if (number > 0) {
                counted--;
                tell(number, number, 0);
            }
            spare.add(found);
        }
        return found;
    }

    /**
     * One ended that is told by its destination. Which of several that are alike it was is not known, nor which chunks it read: so they end when all of them
     * have.
     */
    void endLike(final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        Running ended = null;
        int left = 0;
        for (final Running each : running.values()) {
            if (each.isLike(version, chunk, spaceClass, segmentBytes, ledger) && !each.isToEnd) {
                ended = each;
                left++;
            }
        }
        if (ended == null) {
            return;
        }
        ended.isToEnd = true;
        if (left == 1) {
            alike.clear();
            for (final Running each : running.values()) {
                if (each.isLike(version, chunk, spaceClass, segmentBytes, ledger)) {
                    alike.addLong(each.number);
                }
            }
            for (int i = 0; i < alike.size(); i++) {
                end(alike.getLong(i));
            }
        }
    }

    /** Tells the application, once for each and the oldest first, to stop those up to a number. */
    void stopUpTo(final long last, final ExtentListener listener) {
        for (final long number : countedNumbers()) {
            // The listener may have ended it meanwhile.
            final Running each = running.get(number);
            if (number <= last && each != null && !each.isToldToStop) {
                each.isToldToStop = true;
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

    /** A session opened, and the server told how many it counts; what ended a moment ago may be among them. */
    void onConnected(final long there) {
        if (there != NOT_COUNTED && there > counted) {
            lost();
        }
    }

    /** A beat leaves, whose answer tells how many the server counts then. */
    void beforeBeat() {
        isComparable = heard == news.size();
    }

    /** The answer to the beat: where nothing has changed meanwhile, the server counts the same, unless a request reached it twice. */
    void onBeat(final long there) {
        if (isComparable && there != NOT_COUNTED && there > counted) {
            lost();
        }
    }

    /** A reply was lost: the server may count what nobody knows, until the next version is reported. */
    void lost() {
        if (settledBy == 0) {
            // What is lost after this is found by the beats that follow.
            settledBy = ledger.version() + 1;
            report.want();
        }
    }

    void onDisconnected() {
        awaitedCorrelationId = NONE;
    }

    boolean awaits(final long correlationId) {
        return awaitedCorrelationId != NONE && awaitedCorrelationId == correlationId;
    }

    /** Whatever the answer is: a server that refuses it counts no slots. */
    void onReply() {
        awaitedCorrelationId = NONE;
        heard += underWay * FIELDS;
        if (heard == news.size()) {
            news.clear();
            heard = 0;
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
        return heard == news.size() ? 0 : send(out, nowNs);
    }

    /** All numbers but those that run, from the highest down. */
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
            tell(first, last, below);
        }
    }

    private void tell(final long first, final long last, final long below) {
        news.addLong(first);
        news.addLong(last);
        news.addLong(below);
        isComparable = false;
    }

    /** Sends what may stand in one message: what is told below the same version. */
    private int send(final FrameSink out, final long nowNs) {
        final int most = Math.clamp((out.maxFrameLength() - OVERHEAD) / ENTRY_LENGTH, 1, settings.maxRowsPerMessage());
        final long below = news.getLong(heard + 2);
        final long correlationId = identity.nextCorrelationId();
        Blank.message(message, buffer, messageHeader);
        identity.writeTo(message.header(), correlationId);
        int count = 0;
        for (int at = heard; at < news.size() && count < most && news.getLong(at + 2) == below; at += FIELDS) {
            count++;
        }
        final EndRepositionsEncoder.EndedEncoder entries =
                message.version(below).endedCount(count);
        for (int at = heard; at < heard + count * FIELDS; at += FIELDS) {
            entries.next().first(news.getLong(at)).last(news.getLong(at + 1));
        }
        if (out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength()) < 0) {
            return 0;
        }
        awaitedCorrelationId = correlationId;
        deadlineNs = nowNs + settings.requestTimeoutNs();
        underWay = count;
        return 1;
    }
}
