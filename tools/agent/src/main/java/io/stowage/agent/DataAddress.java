package io.stowage.agent;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Detects the IP address at which other machines can reach this one. */
final class DataAddress {
    static final String LOOPBACK = "127.0.0.1";

    /** Documentation addresses (RFC 5737 and 3849), used only to look up the default routes. Nothing is sent to them. */
    private static final List<String> ELSEWHERE = List.of("192.0.2.1", "2001:db8:ffff:ffff::1");

    private static final int DISCARD_PORT = 9;

    /** {@code IFA_F_TEMPORARY}, {@code IFA_F_DADFAILED} and {@code IFA_F_DEPRECATED}. */
    private static final int UNSTABLE_FLAGS = 0x01 | 0x08 | 0x20;

    private DataAddress() {}

    /**
     * Returns the source address of a default route; failing that, an address of any interface that is up; failing that,
     * loopback. Each step prefers IPv4. A temporary IPv6 address is replaced by a stable one of its interface.
     */
    static String find() {
        final Stream<InetAddress> others =
                ofInterfaces().sorted(Comparator.comparing(address -> !(address instanceof Inet4Address)));
        return Stream.concat(ELSEWHERE.stream().flatMap(DataAddress::ofRoute), others)
                .filter(address -> !address.isAnyLocalAddress()
                        && !address.isLoopbackAddress()
                        && !address.isLinkLocalAddress()
                        && isStable(address))
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .findFirst()
                .orElse(LOOPBACK);
    }

    /** Returns whether an address belongs to this machine, and is not a loopback address, which every machine has. */
    static boolean isOwn(final String ip) {
        try {
            final InetAddress address = InetAddress.ofLiteral(ip);
            return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null;
        } catch (final IOException | IllegalArgumentException unknown) {
            return false;
        }
    }

    /** Returns the source address of the route to a destination, followed by its interface's addresses of that family. */
    private static Stream<InetAddress> ofRoute(final String destination) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(destination, DISCARD_PORT));
            final InetAddress source = socket.getLocalAddress();
            return Stream.concat(
                    Stream.of(source),
                    Stream.ofNullable(NetworkInterface.getByInetAddress(source))
                            .flatMap(NetworkInterface::inetAddresses)
                            .filter(source.getClass()::isInstance));
        } catch (final IOException | RuntimeException noRoute) {
            return Stream.empty();
        }
    }

    private static Stream<InetAddress> ofInterfaces() {
        try {
            final List<InetAddress> addresses = new ArrayList<>();
            for (final NetworkInterface candidate :
                    NetworkInterface.networkInterfaces().toList()) {
                if (candidate.isUp() && !candidate.isLoopback()) {
                    candidate.inetAddresses().forEach(addresses::add);
                }
            }
            return addresses.stream();
        } catch (final SocketException unknown) {
            return Stream.empty();
        }
    }

    private static boolean isStable(final InetAddress address) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/net/if_inet6"))) {
            return lines.map(line -> line.split(" +", -1))
                    .noneMatch(fields -> fields[0].equals(HexFormat.of().formatHex(address.getAddress()))
                            && (HexFormat.fromHexDigits(fields[4]) & UNSTABLE_FLAGS) != 0);
        } catch (final IOException unknown) {
            return true;
        }
    }
}
