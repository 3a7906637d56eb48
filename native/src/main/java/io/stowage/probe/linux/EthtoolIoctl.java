package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;

/** Read-only ethtool queries to the driver of a network card. They block if the driver hangs. */
public final class EthtoolIoctl {
    private EthtoolIoctl() {}

    /**
     * The negotiated speed and duplex mode of a link.
     *
     * @param speedMbps megabits per second, or {@link #SPEED_UNKNOWN}
     * @param duplex {@link #DUPLEX_FULL} or {@link #DUPLEX_HALF}; any other value means unknown
     */
    public record LinkSettings(int speedMbps, int duplex) {
        /** The speed value if there is no link or the driver reports no speed. */
        public static final int SPEED_UNKNOWN = EthtoolLayout.SPEED_UNKNOWN;
        /** Half duplex. */
        public static final int DUPLEX_HALF = EthtoolLayout.DUPLEX_HALF;
        /** Full duplex. */
        public static final int DUPLEX_FULL = EthtoolLayout.DUPLEX_FULL;

        /** Parses the result of {@code ETHTOOL_GLINKSETTINGS}. */
        static LinkSettings in(final MemorySegment answer) {
            return new LinkSettings(
                    answer.get(JAVA_INT, EthtoolLayout.SPEED_OFFSET),
                    Byte.toUnsignedInt(answer.get(JAVA_BYTE, EthtoolLayout.DUPLEX_OFFSET)));
        }
    }

    /**
     * Returns the speed and duplex mode of the named interface.
     *
     * @throws IOException if the interface is gone, its driver does not report them, or the platform is not supported
     */
    public static LinkSettings linkSettings(final String card) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            // The first call returns only the negated word count of a mask, which the second call must pass in.
            final MemorySegment header = arena.allocate(EthtoolLayout.LINK_SETTINGS_BYTES, Integer.BYTES);
            query(arena, card, EthtoolLayout.ETHTOOL_GLINKSETTINGS, "ETHTOOL_GLINKSETTINGS", header);
            final byte wordCount = (byte) -header.get(JAVA_BYTE, EthtoolLayout.LINK_MODE_MASKS_NWORDS_OFFSET);
            if (wordCount <= 0) {
                throw new IOException("ioctl ETHTOOL_GLINKSETTINGS " + card + ": masks of " + wordCount + " words");
            }
            final MemorySegment answer = arena.allocate(
                    EthtoolLayout.LINK_SETTINGS_BYTES
                            + (long) EthtoolLayout.LINK_MODE_MASK_COUNT * wordCount * Integer.BYTES,
                    Integer.BYTES);
            answer.set(JAVA_BYTE, EthtoolLayout.LINK_MODE_MASKS_NWORDS_OFFSET, wordCount);
            query(arena, card, EthtoolLayout.ETHTOOL_GLINKSETTINGS, "ETHTOOL_GLINKSETTINGS", answer);
            return LinkSettings.in(answer);
        }
    }

    /**
     * Returns the driver name of the named interface.
     *
     * @throws IOException if the interface is gone or has no driver, or the platform is not supported
     */
    public static String driver(final String card) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment answer = arena.allocate(EthtoolLayout.DRVINFO_BYTES, Integer.BYTES);
            query(arena, card, EthtoolLayout.ETHTOOL_GDRVINFO, "ETHTOOL_GDRVINFO", answer);
            return driverIn(answer);
        }
    }

    /** Extracts the driver name from the result of {@code ETHTOOL_GDRVINFO}. */
    static String driverIn(final MemorySegment answer) {
        return answer.getString(EthtoolLayout.DRIVER_OFFSET);
    }

    private static void query(
            final SegmentAllocator allocator,
            final String card,
            final int command,
            final String name,
            final MemorySegment data)
            throws IOException {
        final MemorySegment request = allocator.allocate(EthtoolLayout.IFREQ_BYTES, Long.BYTES);
        request.setString(0, card);
        request.set(ADDRESS, EthtoolLayout.IFR_DATA_OFFSET, data);
        data.set(JAVA_INT, 0, command);
        try (OpenFile socket = OpenFile.routeSocket()) {
            Ioctl.call(socket, EthtoolLayout.SIOCETHTOOL, name + " " + card, request);
        } catch (final SystemCallException e) {
            if (e.is(Errno.EOPNOTSUPP)) {
                throw new IOException(card + ": its driver does not say", e);
            }
            throw e.is(Errno.ENODEV) ? new IOException(card + ": no such network card any more", e) : e;
        }
    }
}
