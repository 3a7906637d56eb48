package io.stowage.server.driver;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Sees the datagrams of a media driver, on the driver's threads. It must not block. */
public interface DatagramFilter {
    /** Lets everything pass. */
    DatagramFilter NONE = new DatagramFilter() {};

    /** A datagram is about to be sent. Its bytes may be changed, but not its position or limit. */
    default void onSend(final ByteBuffer datagram) {}

    /** Whether a datagram with data frames is passed on to Aeron. Its bytes may be changed. */
    default boolean accepts(final int localPort, final UnsafeBuffer datagram, final int length) {
        return true;
    }

    /** The reply to a datagram of Aeron's extension type, which Aeron itself ignores; null for none. */
    default @Nullable ByteBuffer reply(
            final int localPort, final UnsafeBuffer datagram, final int length, final InetSocketAddress source) {
        return null;
    }
}
