package io.stowage.agent;

import io.stowage.codecs.wire.IpAddresses;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Looks up this machine's addresses and routes. It sends nothing to the destinations. */
final class LocalNetwork implements AddressChoice.Network {
    static final LocalNetwork INSTANCE = new LocalNetwork();

    /** Documentation addresses (RFC 5737 and 3849), which only the default routes cover. */
    private static final List<String> ELSEWHERE = List.of("192.0.2.1", "2001:db8:ffff:ffff::1");

    private static final int DISCARD_PORT = 9;

    /** {@code IFA_F_TEMPORARY}, {@code IFA_F_DADFAILED} and {@code IFA_F_DEPRECATED}. */
    private static final int UNSTABLE_FLAGS = 0x01 | 0x08 | 0x20;

    /** The names that Docker, Podman, nerdctl, CNI, libvirt, LXC, LXD and Incus give to their private bridges. */
    private static final Pattern CONTAINER_BRIDGE = Pattern.compile(
            "(docker|podman|cni-podman|nerdctl|cni|virbr|lxcbr|lxdbr|incusbr)\\d+|docker_gwbridge|br-\\p{XDigit}{12}");

    private LocalNetwork() {}

    @Override
    public List<InetAddress> resolve(final String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (final UnknownHostException notYet) {
            return List.of();
        }
    }

    /** A temporary IPv6 address is replaced by the stable one of its interface that has the longest prefix in common. */
    @Override
    public Optional<InetAddress> sourceFor(final InetAddress destination) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(destination, DISCARD_PORT));
            final InetAddress source = socket.getLocalAddress();
            final Stream<InetAddress> siblings = interfaceOf(source).stream()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> source.getClass().isInstance(address) && !address.isLinkLocalAddress())
                    .sorted(Comparator.comparingInt(
                            address -> -Arrays.mismatch(address.getAddress(), source.getAddress())));
            return Stream.concat(Stream.of(source), siblings)
                    .filter(address -> !address.isAnyLocalAddress() && isStable(address))
                    .findFirst();
        } catch (final IOException | RuntimeException noRoute) {
            return Optional.empty();
        }
    }

    @Override
    public List<InetAddress> defaultSources() {
        return ELSEWHERE.stream()
                .flatMap(address -> sourceFor(InetAddress.ofLiteral(address)).stream())
                .toList();
    }

    @Override
    public Optional<String> bridgeOf(final InetAddress address) {
        return interfaceOf(address).map(NetworkInterface::getName).filter(CONTAINER_BRIDGE.asMatchPredicate());
    }

    /** Returns the name of the container bridge that has a data IP; empty if none has it. */
    static Optional<String> bridgeOf(final String ip) {
        return literal(ip).flatMap(INSTANCE::bridgeOf);
    }

    /** Returns whether an address belongs to this machine, and is not a loopback address, which every machine has. */
    static boolean isOwn(final String ip) {
        return literal(ip)
                .filter(address -> !address.isLoopbackAddress())
                .flatMap(LocalNetwork::interfaceOf)
                .isPresent();
    }

    private static Optional<InetAddress> literal(final String ip) {
        return Optional.ofNullable(IpAddresses.literal(ip));
    }

    private static Optional<NetworkInterface> interfaceOf(final InetAddress address) {
        try {
            return Optional.ofNullable(NetworkInterface.getByInetAddress(address));
        } catch (final SocketException unknown) {
            return Optional.empty();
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
