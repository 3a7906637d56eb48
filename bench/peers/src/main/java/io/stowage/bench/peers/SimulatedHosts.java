package io.stowage.bench.peers;

import java.util.List;
import org.apache.hadoop.net.DNSToSwitchMapping;
import org.apache.hadoop.net.NetworkTopology;

/**
 * Generates addresses for simulated DataNodes, and resolves them to racks. The addresses are on loopback, although the
 * services never contact them. They also serve as host names, which avoids DNS lookups. The IPv4 layout is:
 *
 * <pre>
 *  bits 31-24  127
 *  bits 23-17  rack index + 1
 *  bits 16-0   node index
 * </pre>
 */
final class SimulatedHosts implements DNSToSwitchMapping {
    private static final int INDEX_BITS = 17;
    private static final int RACKS = 127;

    static String address(final int index, final Place place) {
        if (index >= 1 << INDEX_BITS || place.rack() >= RACKS) {
            throw new PeerException("a service takes at most " + (1 << INDEX_BITS) + " chunks in " + RACKS + " racks");
        }
        final int host = (1 + place.rack()) << INDEX_BITS | index;
        return "127." + (host >> 16) + '.' + (host >> 8 & 0xff) + '.' + (host & 0xff);
    }

    /** Throws unless the service sees every rack. With fewer racks, its task would be easier than Stowage's. */
    static void requireRacks(final Cluster cluster, final int seen) {
        if (seen != cluster.rackCount()) {
            throw new PeerException("the service sees " + seen + " racks of " + cluster.rackCount());
        }
    }

    @Override
    public List<String> resolve(final List<String> addresses) {
        return addresses.stream().map(SimulatedHosts::location).toList();
    }

    private static String location(final String address) {
        final int rack = address.startsWith("127.") ? Integer.parseInt(address.split("\\.", -1)[1]) / 2 - 1 : -1;
        return rack < 0 ? NetworkTopology.DEFAULT_RACK : '/' + new Place(0, rack).rackName();
    }

    @Override
    public void reloadCachedMappings() {
        // Nothing is cached.
    }

    @Override
    public void reloadCachedMappings(final List<String> names) {
        // Nothing is cached.
    }
}
