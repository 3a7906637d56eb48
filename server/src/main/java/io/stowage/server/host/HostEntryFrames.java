package io.stowage.server.host;

import io.stowage.codecs.ChunksHeardEncoder;
import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.RaiseLevelDecoder;
import io.stowage.codecs.RaiseLevelEncoder;
import io.stowage.codecs.SessionClosedDecoder;
import io.stowage.codecs.SessionClosedEncoder;
import io.stowage.codecs.StartAfreshEncoder;
import io.stowage.codecs.TickDecoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.engine.Limits;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes what a host itself writes into the log. One frame at a time, at 0 of {@link #buffer()}, until the next one.
 *
 * <p>All members of a cluster must write the same bytes, also those that run a program with a newer schema while it is rolled from
 * member to member: they are those of the schema's first version, whatever fields were appended since.
 */
public final class HostEntryFrames {
    /** Session of the host's own entries. */
    public static final long HOST_SESSION = 0;

    /** Means all sessions, in {@code SessionClosed}. */
    public static final long ALL_SESSIONS = 0;

    /** Version of the schema that these frames are of. */
    private static final int VERSION = 1;

    private static final int SECOND_VERSION = 2;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int START_BLOCK_LENGTH = FirstBlock.length(ClusterStartDecoder.class);
    private static final int TICK_BLOCK_LENGTH = FirstBlock.length(TickDecoder.class);
    private static final int CLOSED_BLOCK_LENGTH = FirstBlock.length(SessionClosedDecoder.class);

    /** Length of a {@code Tick}, bytes. */
    public static final int TICK_LENGTH = HEADER_LENGTH + TICK_BLOCK_LENGTH;

    private static final int LONGEST =
            64 + Math.max(Integer.BYTES * Limits.MAX_EXTENT_MANAGERS, Limits.MAX_CHUNKS / Byte.SIZE);

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LONGEST]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ClusterStartEncoder start = new ClusterStartEncoder();
    private final StartAfreshEncoder afresh = new StartAfreshEncoder();
    private final TickEncoder tick = new TickEncoder();
    private final SessionClosedEncoder closed = new SessionClosedEncoder();
    private final RaiseLevelEncoder raiseLevel = new RaiseLevelEncoder();
    private final RaiseChunkIdsEncoder raiseChunkIds = new RaiseChunkIdsEncoder();
    private final ChunksHeardEncoder chunksHeard = new ChunksHeardEncoder();

    /** Holds no frame yet. */
    public HostEntryFrames() {}

    /** Where frames are encoded. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The first entry of a log: length of the frame, bytes. */
    public int clusterStart(final long clusterHigh, final long clusterLow, final long seed) {
        writeHeader(ClusterStartEncoder.TEMPLATE_ID, START_BLOCK_LENGTH);
        start.wrap(buffer, HEADER_LENGTH)
                .clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .seed(seed);
        return HEADER_LENGTH + START_BLOCK_LENGTH;
    }

    /**
     * A cluster that existed before starts with an empty state. Written by a server or member that is alone, in the schema that it has.
     *
     * @param firstNewChunk above all ids that the cluster has ever given.
     * @param ems           extent managers that have to report first.
     * @return length of the frame, bytes.
     */
    public int startAfresh(final long firstNewChunk, final int[] ems) {
        afresh.wrapAndApplyHeader(buffer, 0, header).firstNewChunk(firstNewChunk);
        final StartAfreshEncoder.EmsEncoder each = afresh.emsCount(ems.length);
        for (final int em : ems) {
            each.next().em(em);
        }
        return HEADER_LENGTH + afresh.encodedLength();
    }

    /** Time passes: length of the frame, bytes. */
    public int tick(final long sequence) {
        writeHeader(TickEncoder.TEMPLATE_ID, TICK_BLOCK_LENGTH);
        tick.wrap(buffer, HEADER_LENGTH).sequence(sequence);
        return TICK_LENGTH;
    }

    /**
     * The log is decided by other rules from here on. The message is of the schema's second version.
     *
     * @param level of {@link io.stowage.engine.state.RulesLevel}.
     * @return length of the frame, bytes.
     */
    public int raiseLevel(final int level, final int release) {
        final int blockLength = FirstBlock.length(RaiseLevelDecoder.class);
        writeHeader(RaiseLevelEncoder.TEMPLATE_ID, blockLength);
        header.version(SECOND_VERSION);
        raiseLevel.wrap(buffer, HEADER_LENGTH).release(release).level(level);
        return HEADER_LENGTH + blockLength;
    }

    /**
     * Ids that were given after the state was copied are not given again. Written by a server that stands alone, in the schema that it has.
     *
     * @param firstNewChunk id from which on new ones are given.
     * @return length of the frame, bytes.
     */
    public int raiseChunkIds(final long firstNewChunk) {
        raiseChunkIds.wrapAndApplyHeader(buffer, 0, header).firstNewChunk(firstNewChunk);
        return HEADER_LENGTH + raiseChunkIds.encodedLength();
    }

    /**
     * Chunks were heard. Written by a server that stands alone, in the schema that it has.
     *
     * @param words with a bit for each row of a chunk.
     * @return length of the frame, bytes.
     */
    public int chunksHeard(final long[] words, final int count) {
        final ChunksHeardEncoder.WordsEncoder each =
                chunksHeard.wrapAndApplyHeader(buffer, 0, header).wordsCount(count);
        for (int i = 0; i < count; i++) {
            each.next().chunks(words[i]);
        }
        return HEADER_LENGTH + chunksHeard.encodedLength();
    }

    /** Longest frame of {@link #chunksHeard}, bytes. */
    public static int chunksHeardLength(final int chunks) {
        return HEADER_LENGTH
                + ChunksHeardEncoder.BLOCK_LENGTH
                + ChunksHeardEncoder.WordsEncoder.sbeHeaderSize()
                + Math.ceilDiv(chunks, Long.SIZE) * ChunksHeardEncoder.WordsEncoder.sbeBlockLength();
    }

    /**
     * A session ended.
     *
     * @param sessionId of it; {@link #ALL_SESSIONS}.
     * @return length of the frame, bytes.
     */
    public int sessionClosed(final long sessionId) {
        writeHeader(SessionClosedEncoder.TEMPLATE_ID, CLOSED_BLOCK_LENGTH);
        closed.wrap(buffer, HEADER_LENGTH).sessionId(sessionId);
        return HEADER_LENGTH + CLOSED_BLOCK_LENGTH;
    }

    private void writeHeader(final int templateId, final int blockLength) {
        header.wrap(buffer, 0)
                .blockLength(blockLength)
                .templateId(templateId)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(VERSION);
    }
}
