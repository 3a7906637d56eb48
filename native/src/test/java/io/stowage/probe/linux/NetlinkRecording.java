package io.stowage.probe.linux;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** Parses recorded netlink and ethtool responses with the production parsers. */
public final class NetlinkRecording {
    private NetlinkRecording() {}

    /** Parses the network interfaces in rtnetlink datagrams. */
    public static List<NetworkLink> links(final List<byte[]> datagrams) throws IOException {
        return NetworkLink.parse(messages(datagrams));
    }

    /** Parses the addresses in rtnetlink datagrams. */
    public static List<NetworkAddress> addresses(final List<byte[]> datagrams) throws IOException {
        return NetworkAddress.parse(messages(datagrams));
    }

    /** Parses a response to {@code ETHTOOL_GLINKSETTINGS}. */
    public static EthtoolIoctl.LinkSettings linkSettings(final byte[] response) {
        return EthtoolIoctl.LinkSettings.in(aligned(response));
    }

    /** Returns the driver name in a response to {@code ETHTOOL_GDRVINFO}. */
    public static String driver(final byte[] response) {
        return EthtoolIoctl.driverIn(aligned(response));
    }

    private static List<NetlinkMessage> messages(final List<byte[]> datagrams) throws IOException {
        final List<NetlinkMessage> messages = new ArrayList<>();
        for (final byte[] datagram : datagrams) {
            RouteDump.add(datagram, messages);
        }
        return messages;
    }

    // Copies into an int array, because a segment over a byte array always fails alignment checks.
    private static MemorySegment aligned(final byte[] response) {
        final int[] words = new int[response.length / Integer.BYTES];
        return MemorySegment.ofArray(words).copyFrom(MemorySegment.ofArray(response));
    }
}
