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

/** How many datagrams Linux has dropped at a socket: the last column of its line in {@code /proc/net/udp} or {@code udp6}. */
final class KernelDrops {
    private static final int WORD_DIGITS = 2 * Integer.BYTES;

    private KernelDrops() {}

    /** Of the socket that is bound to this address; 0 where the system does not tell. */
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
        } catch (final IOException | UncheckedIOException notTold) {
            return 0;
        }
    }

    /** The kernel prints an address as words of 32 bits in the machine's byte order. */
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
