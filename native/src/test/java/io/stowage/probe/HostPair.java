package io.stowage.probe;

import java.io.IOException;

/**
 * Two simulated hosts, each a {@link NetworkNamespace}, connected by a veth pair.
 *
 * @param here the host with the interface {@code near}, 10.0.0.1
 * @param there the host with the interface {@code far}, 10.0.0.2
 */
record HostPair(NetworkNamespace here, NetworkNamespace there) implements AutoCloseable {
    /** Creates and connects the hosts. Skips the test if network namespaces are unavailable. */
    static HostPair connect() throws IOException {
        final HostPair pair = new HostPair(NetworkNamespace.create(), NetworkNamespace.create());
        try {
            pair.here.ip("link add near address 02:00:00:00:00:01 type veth peer name far address 02:00:00:00:00:02"
                    + " netns " + pair.there.name());
            pair.here.ip("addr add 10.0.0.1/24 dev near");
            pair.there.ip("addr add 10.0.0.2/24 dev far");
            // Disable automatic IPv6 link-local addresses.
            pair.here.ip("link set near addrgenmode none up");
            pair.there.ip("link set far addrgenmode none up");
            return pair;
        } catch (final IOException | AssertionError e) {
            pair.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        here.close();
        there.close();
    }
}
