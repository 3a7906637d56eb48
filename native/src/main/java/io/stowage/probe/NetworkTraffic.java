package io.stowage.probe;

import io.stowage.probe.linux.NetworkLink;

/**
 * What a network card counted in one direction since it is there.
 *
 * @param bytes  of all packets
 * @param errors broken ones, as a bad cable or plug causes them
 * @param drops  those for which there was no room, in the card or in the kernel
 */
public record NetworkTraffic(long bytes, long packets, long errors, long drops) {
    static NetworkTraffic of(final NetworkLink.Counters counters) {
        return new NetworkTraffic(counters.bytes(), counters.packets(), counters.errors(), counters.drops());
    }
}
