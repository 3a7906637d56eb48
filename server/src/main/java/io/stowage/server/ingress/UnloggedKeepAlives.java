package io.stowage.server.ingress;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * Answers keepalives that change nothing without logging them, so that idle chunks hardly grow the log. Their senders
 * are collected in a bit set, which the caller logs periodically. Confined to the server thread; does not allocate
 * after construction.
 */
public final class UnloggedKeepAlives {
    private final Engine engine;
    private final ReplySink replies;
    private final long[] liveChunks;
    private int wordCount;

    public UnloggedKeepAlives(final Engine engine, final ReplySink replies, final int maxChunks) {
        this.engine = engine;
        this.replies = replies;
        this.liveChunks = new long[(maxChunks + Long.SIZE - 1) / Long.SIZE];
    }

    /**
     * Answers a command if it is a keepalive that need not be logged.
     *
     * @param buffer holds the validated frame.
     * @return false, having done nothing, if the command must be logged.
     */
    public boolean tryAnswer(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final int chunk = engine.answerQuietly(sessionId, buffer, offset, length, replies);
        if (chunk < 0) {
            return false;
        }
        final int word = chunk / Long.SIZE;
        liveChunks[word] |= 1L << chunk;
        wordCount = Math.max(wordCount, word + 1);
        return true;
    }

    /**
     * Returns the chunks whose keepalives were answered without logging since the last clear, as a bit set indexed by
     * row in the engine's chunk table. Its first {@link #wordCount()} words are in use.
     */
    public long[] liveChunks() {
        return liveChunks;
    }

    /**
     * Returns the number of 64-bit words up to the last set bit in the set of chunks with unlogged keepalives, or 0 if
     * it is empty.
     */
    public int wordCount() {
        return wordCount;
    }

    /** Clears the set of chunks with unlogged keepalives, normally after it has been added to the log. */
    public void clear() {
        Arrays.fill(liveChunks, 0, wordCount, 0);
        wordCount = 0;
    }
}
