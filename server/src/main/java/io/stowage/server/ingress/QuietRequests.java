package io.stowage.server.ingress;

import io.stowage.engine.Engine;
import io.stowage.engine.ReplySink;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * Keepalives that change nothing: they are answered at once, and the log is told now and then who was heard. So a quiet fleet writes a quiet log. Belongs to the
 * server's thread; allocates nothing after construction.
 */
public final class QuietRequests {
    private final Engine engine;
    private final ReplySink replies;
    private final long[] heard;
    private int wordCount;

    /** Nobody was heard yet. */
    public QuietRequests(final Engine engine, final ReplySink replies, final int maxChunks) {
        this.engine = engine;
        this.replies = replies;
        this.heard = new long[(maxChunks + Long.SIZE - 1) / Long.SIZE];
    }

    /**
     * Answers a command that does not belong into the log.
     *
     * @param buffer holding the frame, which has passed the screen.
     * @return false where it does belong there; nothing was done then.
     */
    public boolean answers(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final int chunk = engine.answerQuietly(sessionId, buffer, offset, length, replies);
        if (chunk < 0) {
            return false;
        }
        final int word = chunk / Long.SIZE;
        heard[word] |= 1L << chunk;
        wordCount = Math.max(wordCount, word + 1);
        return true;
    }

    /** Who was heard and is not told yet: a bit for each row of a chunk, from the lowest; {@link #wordCount()} of them. */
    public long[] heard() {
        return heard;
    }

    /** How many words there are: 0: nobody was heard. */
    public int wordCount() {
        return wordCount;
    }

    /** The log has been told. */
    public void told() {
        Arrays.fill(heard, 0, wordCount, 0);
        wordCount = 0;
    }
}
