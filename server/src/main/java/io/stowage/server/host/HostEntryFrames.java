package io.stowage.server.host;

import io.stowage.codecs.ChunksHeardEncoder;
import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.RaiseLevelDecoder;
import io.stowage.codecs.RaiseLevelEncoder;
import io.stowage.codecs.ServerStartDecoder;
import io.stowage.codecs.ServerStartEncoder;
import io.stowage.codecs.SessionClosedDecoder;
import io.stowage.codecs.SessionClosedEncoder;
import io.stowage.codecs.StartAfreshEncoder;
import io.stowage.codecs.TickDecoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the entries that a host itself writes to the log. Each frame is at offset 0 of {@link #buffer()}, and is
 * valid until the next one is encoded.
 *
 * <p>All members must write identical bytes, even during a rolling upgrade to a newer schema. Their frames therefore
 * use each message's original layout, without fields appended later.
 */
public final class HostEntryFrames {
    /** The session ID of the log entries that the server itself writes. */
    public static final long HOST_SESSION = 0;

    /** The session ID with which a {@code SessionClosed} entry closes all sessions. */
    public static final long ALL_SESSIONS = 0;

    /** The schema version written in the frame headers. */
    private static final int VERSION = 1;

    private static final int SECOND_VERSION = 2;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int START_BLOCK_LENGTH = FirstBlock.length(ClusterStartDecoder.class);
    private static final int TICK_BLOCK_LENGTH = FirstBlock.length(TickDecoder.class);
    private static final int CLOSED_BLOCK_LENGTH = FirstBlock.length(SessionClosedDecoder.class);
    private static final int LIMITS_BLOCK_LENGTH = FirstBlock.length(RaiseLevelDecoder.class, 6);
    private static final int SERVER_START_VERSION = 9;
    private static final int SERVER_START_BLOCK_LENGTH =
            FirstBlock.length(ServerStartDecoder.class, SERVER_START_VERSION);

    /** The length in bytes of a {@code Tick}, the log entry that advances the engine's time. */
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
    private final ServerStartEncoder serverStart = new ServerStartEncoder();
    private final ChunksHeardEncoder chunksHeard = new ChunksHeardEncoder();

    public HostEntryFrames() {}

    /** Returns the buffer that holds the last encoded frame. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /**
     * Encodes the first entry of a log, with the two halves of the cluster's UUID and the engine's random seed. Returns
     * its length in bytes.
     */
    public int clusterStart(final long clusterHigh, final long clusterLow, final long seed) {
        writeHeader(ClusterStartEncoder.TEMPLATE_ID, START_BLOCK_LENGTH);
        start.wrap(buffer, HEADER_LENGTH)
                .clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .seed(seed);
        return HEADER_LENGTH + START_BLOCK_LENGTH;
    }

    /**
     * Encodes the entry with which an existing cluster restarts from an empty state. Only one server writes it, so it
     * uses the current schema version.
     *
     * @param firstNewChunk an ID above all chunk IDs that the cluster has ever assigned.
     * @param ems the IDs of the extent managers that must report their usage before any space is granted.
     * @return the frame length in bytes.
     */
    public int startAfresh(final long firstNewChunk, final int[] ems) {
        afresh.wrapAndApplyHeader(buffer, 0, header).firstNewChunk(firstNewChunk);
        final StartAfreshEncoder.EmsEncoder each = afresh.emsCount(ems.length);
        for (final int em : ems) {
            each.next().em(em);
        }
        return HEADER_LENGTH + afresh.encodedLength();
    }

    /** Encodes a tick, which advances the engine's time, and returns its length in bytes. */
    public int tick(final long sequence) {
        writeHeader(TickEncoder.TEMPLATE_ID, TICK_BLOCK_LENGTH);
        tick.wrap(buffer, HEADER_LENGTH).sequence(sequence);
        return TICK_LENGTH;
    }

    /**
     * Encodes the entry that raises the feature level for the rest of the log. It uses schema version 2.
     *
     * @param level the new {@link io.stowage.engine.state.FeatureLevel}.
     * @param release the software version that introduced the level.
     * @return the frame length in bytes.
     */
    public int raiseLevel(final int level, final int release) {
        final int blockLength = FirstBlock.length(RaiseLevelDecoder.class);
        writeHeader(RaiseLevelEncoder.TEMPLATE_ID, blockLength);
        header.version(SECOND_VERSION);
        raiseLevel.wrap(buffer, HEADER_LENGTH).release(release).level(level);
        return HEADER_LENGTH + blockLength;
    }

    /** Encodes the entry that raises the feature level and, from level 6, also sets the limits. */
    public int raiseLevel(final int level, final int release, final LoggedLimits limits) {
        final int length = raiseLevel(level, release);
        if (level < FeatureLevel.V0_6) {
            return length;
        }
        header.version(RaiseLevelEncoder.limitsSinceVersion()).blockLength(LIMITS_BLOCK_LENGTH);
        limits.encode(raiseLevel.limits());
        return HEADER_LENGTH + LIMITS_BLOCK_LENGTH;
    }

    /**
     * Encodes the entry that skips chunk IDs, so that IDs assigned after a backup are not reused. Only a host that runs
     * alone writes it, so it uses the current schema version.
     *
     * @param firstNewChunk the lowest ID for new chunks.
     * @return the frame length in bytes.
     */
    public int raiseChunkIds(final long firstNewChunk) {
        raiseChunkIds.wrapAndApplyHeader(buffer, 0, header).firstNewChunk(firstNewChunk);
        return HEADER_LENGTH + raiseChunkIds.encodedLength();
    }

    /**
     * Encodes the entry that prepares the state for disks that know more than it does, from feature level 9 on.
     *
     * @param firstNewChunk the ID for the next new chunk; 0 if the state has assigned none.
     * @return the frame length in bytes.
     */
    public int serverStart(final long firstNewChunk) {
        writeHeader(ServerStartEncoder.TEMPLATE_ID, SERVER_START_BLOCK_LENGTH);
        header.version(SERVER_START_VERSION);
        serverStart.wrap(buffer, HEADER_LENGTH).firstNewChunk(firstNewChunk);
        return HEADER_LENGTH + SERVER_START_BLOCK_LENGTH;
    }

    /**
     * Encodes the log entry that lists the chunks that sent a keepalive. Only a standalone server or the leader encodes
     * it, so it uses the current schema version.
     *
     * @param words a bit set indexed by each chunk's row in the engine's chunk table.
     * @param count the number of 64-bit words to encode.
     * @return the frame length in bytes.
     */
    public int chunksHeard(final long[] words, final int count) {
        final ChunksHeardEncoder.WordsEncoder each =
                chunksHeard.wrapAndApplyHeader(buffer, 0, header).wordsCount(count);
        for (int i = 0; i < count; i++) {
            each.next().chunks(words[i]);
        }
        return HEADER_LENGTH + chunksHeard.encodedLength();
    }

    /** Returns the maximum length in bytes of the log entry that lists which of this many chunks sent a keepalive. */
    public static int chunksHeardLength(final int chunks) {
        return HEADER_LENGTH
                + ChunksHeardEncoder.BLOCK_LENGTH
                + ChunksHeardEncoder.WordsEncoder.sbeHeaderSize()
                + Math.ceilDiv(chunks, Long.SIZE) * ChunksHeardEncoder.WordsEncoder.sbeBlockLength();
    }

    /**
     * Encodes the end of a session.
     *
     * @param sessionId the session, or {@link #ALL_SESSIONS}.
     * @return the frame length in bytes.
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
