package io.stowage.agent;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Chooses the data IP at an agent's first start. The address identifies the node and is saved, so the agent asks for it
 * whenever the network does not determine it.
 */
final class AddressChoice {
    static final String LOOPBACK = "127.0.0.1";

    private static final String ASK = "specify this node's address with --data-ip or agent.data-ip";

    private final Network network;

    /** What the choice needs to know of this machine. */
    interface Network {
        /** Returns the addresses of a host; none if its name does not resolve. */
        List<InetAddress> resolve(String host);

        /** Returns the lasting address from which a destination is reached; empty if there is no route. */
        Optional<InetAddress> sourceFor(InetAddress destination);

        /** Returns the source addresses of the default routes, IPv4 first. */
        List<InetAddress> defaultSources();

        /** Returns the name of the container bridge that has an address; empty if none has it. */
        Optional<String> bridgeOf(InetAddress address);
    }

    /** An address, and the reason for it. */
    record Chosen(String ip, String reason) {}

    private record Route(InetAddress server, InetAddress source) {}

    AddressChoice(final Network network) {
        this.network = network;
    }

    /**
     * Returns this node's address, or throws {@link AgentException}.
     *
     * @param serverHosts the hosts of the server or members; none for shared memory.
     * @param listenerHosts returns the hosts on which a server on this machine listens.
     */
    Chosen choose(final List<String> serverHosts, final Supplier<List<String>> listenerHosts) {
        final List<List<InetAddress>> servers =
                serverHosts.stream().map(network::resolve).toList();
        final boolean isHere = servers.stream()
                .allMatch(
                        addresses -> !addresses.isEmpty() && addresses.stream().allMatch(AddressChoice::isLocal));
        return isHere ? besideServer(listenerHosts.get()) : towards(serverHosts, servers);
    }

    private Chosen towards(final List<String> hosts, final List<List<InetAddress>> servers) {
        final List<Route> routes = servers.stream()
                .flatMap(addresses -> firstRoute(addresses).stream())
                .toList();
        if (routes.isEmpty()) {
            final boolean isResolved = servers.stream().flatMap(List::stream).anyMatch(address -> !isLocal(address));
            throw new AgentException("this machine's address cannot be determined yet, because "
                    + (isResolved ? "it has no route to " : "it cannot resolve ") + String.join(", ", hosts)
                    + "; start the agent once its network is up, or " + ASK);
        }
        // A member on this machine is reached from its own address, which may not be the one that the others see.
        final List<Route> outward = routes.stream()
                .filter(route -> !route.source().equals(route.server()))
                .toList();
        final List<Route> deciding = outward.isEmpty() ? routes.subList(0, 1) : outward;
        final Route first = deciding.getFirst();
        if (deciding.stream().anyMatch(route -> !route.source().equals(first.source()))) {
            throw new AgentException("this machine reaches the members from different addresses ("
                    + deciding.stream()
                            .map(route -> text(route.source()))
                            .distinct()
                            .collect(Collectors.joining(", "))
                    + "); " + ASK);
        }
        final Optional<String> objection = objectionTo(first.source());
        if (objection.isPresent()) {
            throw new AgentException("this machine reaches " + text(first.server()) + " from " + text(first.source())
                    + ", which " + objection.get() + "; " + ASK);
        }
        return new Chosen(text(first.source()), "this machine reaches " + text(first.server()) + " from it");
    }

    private Optional<Route> firstRoute(final List<InetAddress> addresses) {
        return addresses.stream()
                .filter(server -> !isLocal(server))
                .flatMap(server -> network.sourceFor(server).stream().map(source -> new Route(server, source)))
                .findFirst();
    }

    /** The route to a server on this machine says nothing, but the other nodes must reach this one where they reach the server. */
    private Chosen besideServer(final List<String> listenerHosts) {
        final List<List<InetAddress>> listeners =
                listenerHosts.stream().map(network::resolve).toList();
        final Optional<Chosen> chosen = listeners.stream()
                .flatMap(List::stream)
                .filter(address -> !isLocal(address) && isUsable(address))
                .filter(address -> network.sourceFor(address).equals(Optional.of(address)))
                .map(address -> new Chosen(text(address), "the server on this machine listens there"))
                .findFirst()
                .or(() -> network.defaultSources().stream()
                        .filter(this::isUsable)
                        .map(address -> new Chosen(
                                text(address), "the server is on this machine, and the default route uses it"))
                        .findFirst());
        if (chosen.isPresent()) {
            return chosen.get();
        }
        if (listeners.stream()
                .allMatch(addresses ->
                        !addresses.isEmpty() && addresses.stream().allMatch(InetAddress::isLoopbackAddress))) {
            return new Chosen(LOOPBACK, "the server is reached locally, and this machine has no default route");
        }
        throw new AgentException(
                "the server on this machine accepts other machines, but no default route shows at which"
                        + " address they reach this one; " + ASK);
    }

    private boolean isUsable(final InetAddress address) {
        return objectionTo(address).isEmpty();
    }

    private Optional<String> objectionTo(final InetAddress address) {
        if (address.isLinkLocalAddress() || isLocal(address)) {
            return Optional.of("is valid only on one link");
        }
        return network.bridgeOf(address)
                .map(bridge -> "belongs to the container bridge " + bridge + " and may be the same on other machines");
    }

    private static boolean isLocal(final InetAddress address) {
        return address.isLoopbackAddress() || address.isAnyLocalAddress();
    }

    private static String text(final InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
