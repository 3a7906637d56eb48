package io.stowage.probe;

import io.stowage.probe.linux.NetworkLink;

/**
 * The cumulative counters of a network interface in one direction.
 *
 * @param errors corrupt packets, as from a bad cable or connector
 * @param drops packets dropped for lack of buffer space in the card or the kernel
 */
public record NetworkTraffic(long bytes, long packets, long errors, long drops) {
    static NetworkTraffic of(final NetworkLink.Counters counters) {
        return new NetworkTraffic(counters.bytes(), counters.packets(), counters.errors(), counters.drops());
    }
}
