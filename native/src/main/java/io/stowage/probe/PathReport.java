package io.stowage.probe;

import java.net.InetSocketAddress;

/**
 * The recent quality of the network path to another node.
 *
 * @param peer the other node
 * @param packetCount the packets with a known outcome: answered or timed out
 * @param lossPerMille the lost packets per thousand
 * @param medianNs the median round-trip time
 */
public record PathReport(
        InetSocketAddress peer, int packetCount, Reading<Integer> lossPerMille, Reading<Long> medianNs) {}
