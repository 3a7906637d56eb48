package io.stowage.agent;

import io.stowage.client.chunk.ChunkRegistration;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the address and chunks with which this machine registers, from the saved state, the settings and the
 * detected hardware.
 */
final class NodePlan {
    private static final Logger LOGGER = LoggerFactory.getLogger(NodePlan.class);

    private final AgentSettings settings;
    private final AgentState state;
    private final String nodeName;
    private final String loadError;
    private final boolean hasBridgeAddress;

    private NodePlan(
            final AgentSettings settings, final AgentState state, final String nodeName, final String loadError) {
        this.settings = settings;
        this.state = state;
        this.nodeName = nodeName;
        this.loadError = loadError;
        hasBridgeAddress = LocalNetwork.bridgeOf(state.dataIp()).isPresent();
    }

    /** Determines this node's address and chunk directories. */
    static NodePlan make(
            final AgentSettings settings,
            final Path dataDirectory,
            final SitePlanner planner,
            final AgentConnection connection) {
        AgentState before;
        String loadError = "";
        try {
            before = AgentState.load(dataDirectory);
        } catch (final AgentException damaged) {
            before = fromDisks(settings, planner).orElseThrow(() -> damaged);
            loadError = String.valueOf(damaged.getMessage());
        }
        final String ip = address(settings, before, connection);
        final AgentState known =
                new AgentState(ip, before.sites(), before.incarnation(), before.formerPorts(), before.nodeName());
        final int firstPort = settings.firstPort();
        final NamedDirectories named = settings.directories();
        final List<ChunkSite> sites;
        if (!named.isEmpty()) {
            sites = named.sites(planner, before.dataIp().isEmpty() ? known : before, firstPort);
        } else {
            final int wanted = settings.chunkCount();
            if (settings.isChunkCountExplicit() && wanted < before.sites().size()) {
                throw new AgentException(
                        before.sites().size() + " chunks of this node are registered already; remove one with"
                                + " 'stowage chunk remove', not with --chunks " + wanted);
            }
            sites = planner.extend(known, wanted, firstPort);
        }
        if (!before.dataIp().isEmpty() && !ip.equals(before.dataIp())) {
            requireIds(sites, before.dataIp(), planner);
        }
        // The incarnation increases with each start, even if the clock was set back.
        final long incarnation = Math.max(before.incarnation() + 1, System.currentTimeMillis());
        final String name = nodeName(settings, ip);
        // Another name at an address that does not identify this machine suggests a clone. The saved name stays until
        // that is disproved.
        final boolean mayBeClone = !before.nodeName().isEmpty()
                && ip.equals(before.dataIp())
                && !sites.stream().allMatch(ChunkSite::isNew)
                && (!LocalNetwork.isOwn(ip) || LocalNetwork.bridgeOf(ip).isPresent());
        return new NodePlan(
                settings,
                new AgentState(
                                ip,
                                known.sites(),
                                incarnation,
                                known.formerPorts(),
                                mayBeClone ? before.nodeName() : name)
                        .with(sites),
                name,
                loadError);
    }

    private static String address(
            final AgentSettings settings, final AgentState before, final AgentConnection connection) {
        if (!settings.node().dataIp().isEmpty()) {
            return settings.node().dataIp();
        }
        // Never change a saved address automatically: early during boot, the routes may lead to another network.
        if (!before.dataIp().isEmpty()) {
            LocalNetwork.bridgeOf(before.dataIp())
                    .ifPresent(bridge -> LOGGER.warn(
                            "this node's saved address {} belongs to the container bridge {}, so other machines may have it too;"
                                    + " set agent.data-ip to this machine's own address and restart the agent, which keeps its chunks and their data",
                            before.dataIp(),
                            bridge));
            return before.dataIp();
        }
        final AddressChoice.Chosen chosen =
                new AddressChoice(LocalNetwork.INSTANCE).choose(connection.serverHosts(), connection.listenerHosts());
        LOGGER.info("this node's address is {}, because {}; agent.data-ip changes it", chosen.ip(), chosen.reason());
        return chosen.ip();
    }

    /** Returns a substitute for a damaged state, if a configured directory has an identity file with this machine's address. */
    private static Optional<AgentState> fromDisks(final AgentSettings settings, final SitePlanner planner) {
        return planner.identities(settings.directories().all()).values().stream()
                .map(found -> found.identity().ip())
                .filter(ip -> ip.equals(settings.node().dataIp())
                        || ip.equals(AddressChoice.LOOPBACK)
                        || LocalNetwork.isOwn(ip))
                .findFirst()
                .map(ip -> new AgentState(ip, List.of(), 0));
    }

    /**
     * Refuses a change of the node's address if a registered chunk has neither a saved ID nor an identity file, as
     * before version 0.3. Such a chunk is identified only by its address, so it would register as new and its data
     * would be orphaned.
     */
    private static void requireIds(final List<ChunkSite> sites, final String formerIp, final SitePlanner planner) {
        for (final ChunkSite site : sites) {
            if (site.capacityBytes() > 0
                    && site.chunk() == 0
                    && planner.identities(List.of(site.directory())).isEmpty()) {
                throw new AgentException("this node is registered as " + formerIp + ", and " + site.directory()
                        + " has no chunk identity yet; start the agent once with --data-ip " + formerIp
                        + " (the machine need not have that address any more), then with the new address");
            }
        }
    }

    AgentState state() {
        return state;
    }

    int firstPort() {
        return settings.firstPort();
    }

    long keepAliveIntervalNs() {
        return settings.keepAliveIntervalNs();
    }

    ChunkRegistration registration(final ChunkSite site) {
        return new ChunkRegistration(
                nodeName,
                state.dataIp(),
                settings.node().zone(),
                settings.node().rack(),
                settings.node().brick(),
                site.port(),
                settings.node().pool(),
                0,
                0);
    }

    AgentSettings settings() {
        return settings;
    }

    /** Returns why the saved state could not be read; empty if it could. */
    String loadError() {
        return loadError;
    }

    boolean hasBridgeAddress() {
        return hasBridgeAddress;
    }

    String nodeName() {
        return nodeName;
    }

    private static String nodeName(final AgentSettings settings, final String ip) {
        final String configured = settings.node().name();
        if (!configured.isEmpty()) {
            return configured;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (final UnknownHostException nameless) {
            return ip;
        }
    }
}
