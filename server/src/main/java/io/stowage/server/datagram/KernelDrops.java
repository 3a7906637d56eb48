package io.stowage.server.datagram;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * Reads how many datagrams Linux has dropped at a socket, from the last column of {@code /proc/net/udp} and
 * {@code udp6}.
 */
final class KernelDrops {
    private static final int WORD_DIGITS = 2 * Integer.BYTES;

    private KernelDrops() {}

    /** Returns the drop count of the socket bound to the address, or 0 if it is unavailable. */
    static long of(final InetSocketAddress socket) {
        return of(socket, Path.of("/proc/net/udp")) + of(socket, Path.of("/proc/net/udp6"));
    }

    private static long of(final InetSocketAddress socket, final Path table) {
        final String port = ':' + HexFormat.of().withUpperCase().toHexDigits((short) socket.getPort());
        try (Stream<String> lines = Files.lines(table)) {
            return lines.filter(line -> line.contains(port))
                    .map(line -> line.strip().split(" +"))
                    .filter(columns -> columns[1].endsWith(port) && isAddress(columns[1], socket.getAddress()))
                    .mapToLong(columns -> Long.parseLong(columns[columns.length - 1]))
                    .sum();
        } catch (final IOException | UncheckedIOException unavailable) {
            return 0;
        }
    }

    /**
     * Returns whether a column holds the given address, which the kernel prints as 32-bit words in native byte order.
     */
    private static boolean isAddress(final String column, final InetAddress address) {
        final int digits = column.indexOf(':');
        final ByteBuffer bytes = ByteBuffer.allocate(digits / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < digits; i += WORD_DIGITS) {
            bytes.putInt(HexFormat.fromHexDigits(column, i, i + WORD_DIGITS));
        }
        try {
            return InetAddress.getByAddress(bytes.array()).equals(address);
        } catch (final UnknownHostException ofAnotherLength) {
            return false;
        }
    }
}
