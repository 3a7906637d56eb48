package io.stowage.bench.harness;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds loopback ports that are free for UDP and TCP. They are below the ephemeral range, so that no client takes one
 * while its server restarts.
 */
public final class Ports {
    private static final int FIRST_PORT = 20_000;
    private static final int LAST_PORT = 30_000;
    private static final int PORTS_PER_MEMBER = 10;

    private Ports() {}

    /**
     * Returns the first of {@code count} consecutive free ports. The search starts at an offset derived from the
     * process id, because a concurrent run may have chosen ports that it has not bound yet.
     */
    public static int consecutive(final int count) {
        final int places = (LAST_PORT - FIRST_PORT) / count;
        final int place = (int) (ProcessHandle.current().pid() % places);
        for (int i = 0; i < places; i++) {
            final int first = FIRST_PORT + (place + i) % places * count;
            if (IntStream.range(first, first + count).allMatch(Ports::isFree)) {
                return first;
            }
        }
        throw new BenchException("no " + count + " consecutive ports are free between " + FIRST_PORT + " and "
                + LAST_PORT + "; stop the processes that use them");
    }

    /** Returns a value for {@code cluster.members} with free loopback ports. */
    public static String members(final int count) {
        final int first = consecutive(PORTS_PER_MEMBER * count);
        return IntStream.range(0, count)
                .mapToObj(member -> member + "=localhost:" + (first + PORTS_PER_MEMBER * member))
                .collect(Collectors.joining(","));
    }

    private static boolean isFree(final int port) {
        try (DatagramSocket udp = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                ServerSocket tcp = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return udp.isBound() && tcp.isBound();
        } catch (final IOException taken) {
            return false;
        }
    }
}
