package io.stowage.probe;

import java.io.IOException;

/**
 * Two simulated hosts, each a {@link NetworkNamespace}, connected by a veth pair.
 *
 * @param local the host with the interface {@code near}, 10.0.0.1
 * @param remote the host with the interface {@code far}, 10.0.0.2
 */
record HostPair(NetworkNamespace local, NetworkNamespace remote) implements AutoCloseable {
    /** Creates and connects the hosts. Skips the test if network namespaces are unavailable. */
    static HostPair connect() throws IOException {
        final HostPair pair = new HostPair(NetworkNamespace.create(), NetworkNamespace.create());
        try {
            pair.local.ip("link add near address 02:00:00:00:00:01 type veth peer name far address 02:00:00:00:00:02"
                    + " netns " + pair.remote.name());
            pair.local.ip("addr add 10.0.0.1/24 dev near");
            pair.remote.ip("addr add 10.0.0.2/24 dev far");
            // Disable automatic IPv6 link-local addresses.
            pair.local.ip("link set near addrgenmode none up");
            pair.remote.ip("link set far addrgenmode none up");
            return pair;
        } catch (final IOException | AssertionError e) {
            pair.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        local.close();
        remote.close();
    }
}
