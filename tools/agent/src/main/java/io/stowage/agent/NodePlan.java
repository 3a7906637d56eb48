package io.stowage.agent;

import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.probe.FileSystemProbe;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;

/**
 * Determines the address and chunks with which this machine registers, from the saved state, the settings and the
 * detected hardware.
 */
final class NodePlan {
    private final AgentSettings settings;
    private final AgentState state;

    private NodePlan(final AgentSettings settings, final AgentState state) {
        this.settings = settings;
        this.state = state;
    }

    /**
     * Determines this node's address and chunk directories, and saves them in the data directory.
     *
     * @param isServerHere whether the server runs on this machine, so that a detected loopback address is acceptable.
     */
    static NodePlan make(
            final AgentSettings settings,
            final Path dataDirectory,
            final FileSystemProbe probe,
            final boolean isServerHere) {
        final AgentState before = AgentState.load(dataDirectory);
        final String configured = settings.node().dataIp();
        // Never change a saved address automatically: early during boot, the default route may lead to another network.
        final String ip =
                !configured.isEmpty() ? configured : before.dataIp().isEmpty() ? DataAddress.find() : before.dataIp();
        if (ip.equals(DataAddress.LOOPBACK)
                && configured.isEmpty()
                && before.dataIp().isEmpty()
                && !isServerHere) {
            // Refuse, because the loopback address would be saved permanently.
            throw new AgentException(
                    "this machine has no externally reachable address yet; start the agent once its network is"
                            + " up, or specify the address with --data-ip");
        }
        final SitePlanner planner = new SitePlanner(probe, dataDirectory);
        final AgentState known = new AgentState(ip, before.sites(), before.incarnation(), before.formerPorts());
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
            requireIds(sites, before.dataIp(), new ChunkDisks(probe, ip));
        }
        // The incarnation increases with each start, even if the clock was set back.
        final long incarnation = Math.max(before.incarnation() + 1, System.currentTimeMillis());
        final NodePlan plan =
                new NodePlan(settings, new AgentState(ip, known.sites(), incarnation, known.formerPorts()).with(sites));
        plan.state.save(dataDirectory);
        return plan;
    }

    /**
     * Refuses a change of the node's address if a registered chunk has neither a saved ID nor an identity file, as
     * before version 0.3. Such a chunk is identified only by its address, so it would register as new and its data
     * would be orphaned.
     */
    private static void requireIds(final List<ChunkSite> sites, final String formerIp, final ChunkDisks disks) {
        for (final ChunkSite site : sites) {
            if (site.capacityBytes() > 0 && site.chunk() == 0 && disks.identity(site.directory()) == null) {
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
                nodeName(),
                state.dataIp(),
                settings.node().zone(),
                settings.node().rack(),
                settings.node().brick(),
                site.port(),
                settings.node().pool(),
                0,
                0);
    }

    private String nodeName() {
        final String configured = settings.node().name();
        if (!configured.isEmpty()) {
            return configured;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (final UnknownHostException nameless) {
            return state.dataIp();
        }
    }
}
