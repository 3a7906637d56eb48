package io.stowage.server.ingress;

import io.stowage.server.journal.JournalAppender;
import io.stowage.server.journal.JournalLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The requests received in one duty cycle, in order of arrival. A command is copied once, from Aeron's buffer into the
 * journal's open batch, from where it is both written and applied. Queries are stored separately, with these fields by
 * byte offset:
 *
 * <pre>
 *   0  length of the query
 *   4  length of the journal's batch when the query arrived, which orders it among the commands
 *   8  session ID
 *  16  encoded query, padded to a multiple of 8 bytes
 * </pre>
 *
 * <p>All commands of a batch have the timestamp of the last {@link #readClock}. Confined to the server thread; does not
 * allocate after construction.
 */
public final class RequestBatch implements RequestSink {
    private static final int NO_FLAGS = 0;
    private static final int LENGTH_OFFSET = 0;
    private static final int PLACE_OFFSET = LENGTH_OFFSET + Integer.BYTES;
    private static final int SESSION_OFFSET = PLACE_OFFSET + Integer.BYTES;
    private static final int FRAME_OFFSET = SESSION_OFFSET + Long.BYTES;

    /** Receives the requests of a batch, in order of arrival. */
    public interface Handler {
        /**
         * Handles a command.
         *
         * @param sessionId the sender's session, or 0 for the server's own entries.
         */
        void onCommand(long sessionId, DirectBuffer buffer, int offset, int length);

        void onQuery(long sessionId, DirectBuffer buffer, int offset, int length);
    }

    private final JournalAppender appender;
    private final EpochClock clock;
    private final UnsafeBuffer queries;
    private final int maxRequests;
    private int queriesEnd;
    private int queryCount;
    private int commandCount;
    private long timestampMs;

    /**
     * Creates an empty batch.
     *
     * @param appender the journal appender that receives the commands.
     * @param timestampMs the log's latest timestamp, in epoch milliseconds.
     */
    public RequestBatch(
            final JournalAppender appender, final EpochClock clock, final long timestampMs, final int maxRequests) {
        this.appender = appender;
        this.clock = clock;
        this.timestampMs = timestampMs;
        this.maxRequests = maxRequests;
        this.queries = new UnsafeBuffer(ByteBuffer.allocateDirect(queryLength(appender.maxEntryLength())));
        readClock(false);
    }

    /**
     * Reads the clock to set the timestamp of the next commands. Throws if the batch already contains commands.
     *
     * @param mayGoBack whether log time follows a clock that was set back; otherwise it stays constant until the clock
     *     catches up.
     */
    public void readClock(final boolean mayGoBack) {
        if (commandCount > 0) {
            throw new IllegalStateException("the commands of a batch have one time: read the clock between batches");
        }
        timestampMs = mayGoBack ? clock.time() : Math.max(timestampMs, clock.time());
    }

    @Override
    public boolean canAccept(final int length) {
        return requestCount() < maxRequests
                && appender.fits(length)
                && queriesEnd + queryLength(length) <= queries.capacity();
    }

    /**
     * Returns whether an entry that the server itself writes, such as a clock tick, fits into the batch. The limit on
     * the number of requests does not apply to these.
     */
    public boolean fitsHostEntry(final int length) {
        return appender.fits(length);
    }

    @Override
    public void addCommand(final long sessionId, final DirectBuffer source, final int offset, final int length) {
        if (commandCount == 0) {
            appender.beginBatch(timestampMs);
        }
        if (appender.append(sessionId, NO_FLAGS, source, offset, length) == JournalAppender.BATCH_FULL) {
            throw new IllegalStateException("a command was added to a full batch");
        }
        commandCount++;
    }

    @Override
    public void addQuery(final long sessionId, final DirectBuffer source, final int offset, final int length) {
        queries.putInt(queriesEnd + LENGTH_OFFSET, length);
        queries.putInt(queriesEnd + PLACE_OFFSET, commandsEnd());
        queries.putLong(queriesEnd + SESSION_OFFSET, sessionId);
        queries.putBytes(queriesEnd + FRAME_OFFSET, source, offset, length);
        queriesEnd += queryLength(length);
        queryCount++;
    }

    /** Returns the number of commands and queries. */
    public int requestCount() {
        return commandCount + queryCount;
    }

    public int commandCount() {
        return commandCount;
    }

    /** Returns the timestamp of this batch's commands, in epoch milliseconds. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Passes all requests to the handler, in order of arrival. */
    public void forEach(final Handler handler) {
        final DirectBuffer commands = appender.batchBuffer();
        final int end = commandsEnd();
        int query = 0;
        int entry = JournalLayout.BATCH_HEADER_LENGTH;
        while (entry < end || query < queriesEnd) {
            if (query < queriesEnd && queries.getInt(query + PLACE_OFFSET) <= entry) {
                final int length = queries.getInt(query + LENGTH_OFFSET);
                handler.onQuery(queries.getLong(query + SESSION_OFFSET), queries, query + FRAME_OFFSET, length);
                query += queryLength(length);
            } else {
                final int length = commands.getInt(entry + JournalLayout.ENTRY_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
                handler.onCommand(
                        commands.getLong(entry + JournalLayout.ENTRY_SESSION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN),
                        commands,
                        entry + JournalLayout.ENTRY_HEADER_LENGTH,
                        length);
                entry += JournalLayout.entryLength(length);
            }
        }
    }

    /** Empties the batch. Its commands must have been committed. */
    public void clear() {
        queriesEnd = 0;
        queryCount = 0;
        commandCount = 0;
    }

    private int commandsEnd() {
        return commandCount == 0 ? JournalLayout.BATCH_HEADER_LENGTH : appender.batchLength();
    }

    private static int queryLength(final int frameLength) {
        return FRAME_OFFSET + BitUtil.align(frameLength, Long.BYTES);
    }
}
