package io.stowage.bench.load;

import io.stowage.client.StowageClient;
import io.stowage.client.frame.FrameHandler;
import org.agrona.DirectBuffer;

/** A client connection to a Stowage server or to the baseline echo server. Single-threaded. */
public interface Link extends AutoCloseable {
    /** Offers a frame, and returns a positive value if it was accepted. */
    long offer(DirectBuffer buffer, int offset, int length);

    /** Passes received frames to the handler, and returns the work count. */
    int poll(FrameHandler frames);

    @Override
    void close();

    /** Wraps an open session, which is closed with the link. */
    static Link of(final StowageClient session) {
        return new Link() {
            @Override
            public long offer(final DirectBuffer buffer, final int offset, final int length) {
                return session.offer(buffer, offset, length);
            }

            @Override
            public int poll(final FrameHandler frames) {
                return session.poll(frames);
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }
}
