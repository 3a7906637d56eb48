package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;

/** Questions to the driver of a network card; none of them changes it. May block for as long as the driver does. */
public final class EthtoolIoctl {
    private EthtoolIoctl() {}

    /**
     * What a card has agreed with the other end of its cable.
     *
     * @param speedMbps megabits a second, {@link #SPEED_UNKNOWN} if the driver does not know
     * @param duplex {@link #DUPLEX_FULL}, {@link #DUPLEX_HALF}, anything else if the driver does not know
     */
    public record LinkSettings(int speedMbps, int duplex) {
        /** The speed of a card without a link, and of drivers that have none. */
        public static final int SPEED_UNKNOWN = EthtoolLayout.SPEED_UNKNOWN;
        /** Sends or receives. */
        public static final int DUPLEX_HALF = EthtoolLayout.DUPLEX_HALF;
        /** Sends and receives at the same time. */
        public static final int DUPLEX_FULL = EthtoolLayout.DUPLEX_FULL;

        /**
         * Reads an answer.
         *
         * @param answer of {@code ETHTOOL_GLINKSETTINGS}
         */
        static LinkSettings in(final MemorySegment answer) {
            return new LinkSettings(
                    answer.get(JAVA_INT, EthtoolLayout.SPEED_OFFSET),
                    Byte.toUnsignedInt(answer.get(JAVA_BYTE, EthtoolLayout.DUPLEX_OFFSET)));
        }
    }

    /**
     * Asks for speed and duplex.
     *
     * @throws IOException if the card is gone, its driver does not say, or this system is not supported
     */
    public static LinkSettings linkSettings(final String card) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            // The first answer holds only how many words a mask has, below zero; the second question repeats that.
            final MemorySegment header = arena.allocate(EthtoolLayout.LINK_SETTINGS_BYTES, Integer.BYTES);
            ask(arena, card, EthtoolLayout.ETHTOOL_GLINKSETTINGS, "ETHTOOL_GLINKSETTINGS", header);
            final byte wordCount = (byte) -header.get(JAVA_BYTE, EthtoolLayout.LINK_MODE_MASKS_NWORDS_OFFSET);
            if (wordCount <= 0) {
                throw new IOException("ioctl ETHTOOL_GLINKSETTINGS " + card + ": masks of " + wordCount + " words");
            }
            final MemorySegment answer = arena.allocate(
                    EthtoolLayout.LINK_SETTINGS_BYTES
                            + (long) EthtoolLayout.LINK_MODE_MASK_COUNT * wordCount * Integer.BYTES,
                    Integer.BYTES);
            answer.set(JAVA_BYTE, EthtoolLayout.LINK_MODE_MASKS_NWORDS_OFFSET, wordCount);
            ask(arena, card, EthtoolLayout.ETHTOOL_GLINKSETTINGS, "ETHTOOL_GLINKSETTINGS", answer);
            return LinkSettings.in(answer);
        }
    }

    /**
     * Asks for the driver.
     *
     * @throws IOException if the card is gone, has no driver, or this system is not supported
     */
    public static String driver(final String card) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment answer = arena.allocate(EthtoolLayout.DRVINFO_BYTES, Integer.BYTES);
            ask(arena, card, EthtoolLayout.ETHTOOL_GDRVINFO, "ETHTOOL_GDRVINFO", answer);
            return driverIn(answer);
        }
    }

    /**
     * Reads an answer.
     *
     * @param answer of {@code ETHTOOL_GDRVINFO}
     */
    static String driverIn(final MemorySegment answer) {
        return answer.getString(EthtoolLayout.DRIVER_OFFSET);
    }

    private static void ask(
            final SegmentAllocator allocator,
            final String card,
            final int command,
            final String name,
            final MemorySegment question)
            throws IOException {
        final MemorySegment request = allocator.allocate(EthtoolLayout.IFREQ_BYTES, Long.BYTES);
        request.setString(0, card);
        request.set(ADDRESS, EthtoolLayout.IFR_DATA_OFFSET, question);
        question.set(JAVA_INT, 0, command);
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
