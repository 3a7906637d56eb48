package io.stowage.server.driver;

import io.stowage.server.encryption.MemberEncryption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Inspects, changes or drops the datagrams of a media driver. It runs on the driver's threads and must not block. */
public interface DatagramFilter {
    /** Lets everything pass. */
    DatagramFilter NONE = new DatagramFilter() {};

    /** Returns the encryption to apply, or null for none. The other methods always see plaintext. */
    default @Nullable MemberEncryption encryption() {
        return null;
    }

    /** Returns whether the peer with this {@code host:port} is known to have left the address. */
    default boolean hasMoved(final String endpoint, final InetAddress address) {
        return false;
    }

    /** Called before a datagram is sent. May change its bytes, but not its position or limit. */
    default void onSend(final ByteBuffer datagram) {}

    /** Returns whether to pass a received data datagram on to Aeron. May change its bytes. */
    default boolean accepts(final int localPort, final UnsafeBuffer datagram, final int length) {
        return true;
    }

    /** Returns the reply to a datagram of Aeron's extension type, which Aeron itself ignores, or null for no reply. */
    default @Nullable ByteBuffer reply(
            final int localPort, final UnsafeBuffer datagram, final int length, final InetSocketAddress source) {
        return null;
    }
}
