package io.stowage.engine.chunk;

import io.stowage.codecs.TroubleKind;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.ProbeRings;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;

/**
 * Isolates the chunks of nodes whose network is degraded according to their peers' probes, and ends the isolation when
 * they recover.
 *
 * <p>A prober that reports many bad paths gets less weight, because its own network may be at fault. A node is bad if a
 * weighted majority of its probers report it, or if it reports its own link. It is isolated after three consecutive bad
 * periods, and returns after a time with almost no reports, which grows with each isolation.
 *
 * <p>If most nodes of a rack are bad at once, the uplink is assumed faulty: they are not isolated, but copies avoid it.
 * If more nodes are bad than may be isolated, the whole network is assumed faulty and no further node is isolated. From
 * feature level 3 on, at most half of a rack is isolated, and never a {@link NeededNodes needed} node; one that becomes
 * needed returns at once.
 */
public final class NetworkWatch {
    private static final long PERIOD_MS = 10_000;
    private static final int BAD_PERIODS = 3;
    private static final int GOOD_PERIODS = 12;
    private static final int MAX_DOUBLINGS = 5;
    private static final double BAD_SHARE = 0.5;
    private static final double GOOD_SHARE = 0.2;

    /**
     * The minimum mean credibility, from 0 to 1, of the peers that probe a node, for their reports about it to count.
     */
    private static final double CREDIBLE_SHARE = 0.25;

    private static final int MILLION = 1_000_000;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final NodeHealthTable health;
    private final ProbeRings rings;
    private final IsolationCommands isolation;
    private final NeededNodes needed;
    private final Troubles faults;
    private final int[] probers;
    private final double[] proberWeight;
    private final double[] complaintWeight;
    private final int[] candidates;
    private final int[] badInRack;
    private final int[] responsiveInRack;

    public NetworkWatch(final Tables tables, final IsolationCommands isolation) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
        health = tables.nodeHealth;
        rings = tables.rings;
        this.isolation = isolation;
        needed = new NeededNodes(tables);
        faults = tables.faults;
        probers = new int[nodes.capacity()];
        proberWeight = new double[nodes.capacity()];
        complaintWeight = new double[nodes.capacity()];
        candidates = new int[nodes.capacity()];
        badInRack = new int[tables.domains.capacity()];
        responsiveInRack = new int[tables.domains.capacity()];
    }

    /**
     * Isolates or releases nodes according to their network quality, if an evaluation period has ended since the
     * previous tick at {@code lastMs}.
     */
    void onTick(final CommandContext command, final long lastMs) {
        if (health.highWater() > 0 && command.timestampMs() / PERIOD_MS != lastMs / PERIOD_MS) {
            evaluate(command);
        }
    }

    private void evaluate(final CommandContext command) {
        tallyReports(command.timestampMs() - cluster.pausedMs());
        int measured = 0;
        int isolated = 0;
        int found = 0;
        for (int node = 0; node < nodes.highWater(); node++) {
            badInRack[Math.max(0, nodes.rack(node))] = 0;
            responsiveInRack[Math.max(0, nodes.rack(node))] = 0;
        }
        for (int node = 0; node < nodes.highWater(); node++) {
            if (!isResponsive(node)) {
                continue;
            }
            measured++;
            final double share = proberWeight[node] > 0 && proberWeight[node] >= CREDIBLE_SHARE * probers[node]
                    ? complaintWeight[node] / proberWeight[node]
                    : 0;
            final boolean isBad = share > BAD_SHARE || health.reportsBadLink(node);
            final boolean isGood = share < GOOD_SHARE && !health.reportsBadLink(node);
            health.periods(node, isBad ? health.badPeriods(node) + 1 : 0, isGood ? health.goodPeriods(node) + 1 : 0);
            responsiveInRack[nodes.rack(node)]++;
            if (health.isIsolated(node)) {
                isolated += mayReturn(node) || isNeeded(node) ? isolate(command, node, false) : 1;
            } else if (health.badPeriods(node) >= BAD_PERIODS) {
                candidates[found++] = node;
                badInRack[nodes.rack(node)]++;
            }
        }
        final int left = excludeUplinkFaults(found);
        final long share = config.value(Setting.SUBHEALTH_SHARE_PPM);
        final long maxIsolated = share == 0 ? 0 : Math.max(1, measured * share / MILLION);
        final boolean isNetworkWide = isolated + left > maxIsolated;
        for (int i = 0; i < left && !isNetworkWide; i++) {
            isolateIfSpare(command, candidates[i]);
        }
        cluster.degradedNetwork(isNetworkWide ? left : 0, found - left);
    }

    private void isolateIfSpare(final CommandContext command, final int node) {
        if (isNeeded(node) || isRackAtItsLimit(nodes.rack(node))) {
            faults.note(TroubleKind.NODE_NEEDED, nodes.id(node), command.timestampMs());
        } else {
            faults.settle(TroubleKind.NODE_NEEDED, nodes.id(node));
            isolate(command, node, true);
        }
    }

    private boolean isNeeded(final int node) {
        return cluster.level() >= FeatureLevel.V0_3 && needed.isNeeded(node);
    }

    /**
     * Returns whether half of the rack's responsive nodes (rounded down, at least one) are already isolated; always
     * false below feature level 3. Without this limit, a rack whose nodes degrade one by one could be isolated
     * entirely.
     */
    private boolean isRackAtItsLimit(final int rack) {
        int isolated = 0;
        for (int node = 0; node < nodes.highWater(); node++) {
            isolated += isResponsive(node) && nodes.rack(node) == rack && health.isIsolated(node) ? 1 : 0;
        }
        return cluster.level() >= FeatureLevel.V0_3 && isolated >= Math.max(1, responsiveInRack[rack] / 2);
    }

    /**
     * Sums, for each node, the weights of the peers that probe it, and of those that report a degraded path to it. A
     * peer that reports many degraded paths weighs less. First discards reports that have expired by {@code activeMs},
     * which is log time minus server pauses.
     */
    private void tallyReports(final long activeMs) {
        rings.prepare();
        for (int node = 0; node < nodes.highWater(); node++) {
            probers[node] = 0;
            proberWeight[node] = 0;
            complaintWeight[node] = 0;
        }
        final long staleMs = config.value(Setting.CHUNK_SESSION_TIMEOUT_MS);
        for (int node = 0; node < nodes.highWater(); node++) {
            if (!isResponsive(node) || health.prober(node) == RowTable.NONE || health.isIsolated(node)) {
                continue;
            }
            if (health.complainedAtMs(node) != 0 && activeMs - health.complainedAtMs(node) > staleMs) {
                health.clearComplaints(node);
            }
            int peers = 0;
            int bad = 0;
            for (int i = 0; i < NodeHealthTable.PEERS; i++) {
                final int peer = rings.peer(node, i);
                peers += hasProber(peer) ? 1 : 0;
                bad += hasProber(peer) && health.reportsBadPathTo(node, peer) ? 1 : 0;
            }
            // A prober that reports only one bad path keeps its full weight, however few peers it has.
            final double weight = bad <= 1 ? 1 : Math.max(0, 1 - 2.0 * bad / peers);
            for (int i = 0; i < NodeHealthTable.PEERS; i++) {
                final int peer = rings.peer(node, i);
                if (hasProber(peer)) {
                    probers[peer]++;
                    proberWeight[peer] += weight;
                    complaintWeight[peer] += health.reportsBadPathTo(node, peer) ? weight : 0;
                }
            }
        }
    }

    private boolean hasProber(final int peer) {
        return peer != RowTable.NONE && health.prober(peer) != RowTable.NONE;
    }

    /**
     * Returns whether the node has a responsive chunk. Completely unresponsive nodes are not treated as network faults.
     */
    private boolean isResponsive(final int node) {
        return nodes.isUsed(node) && nodes.chunks(node) > nodes.unresponsiveChunks(node);
    }

    private boolean mayReturn(final int node) {
        final int doublings = Math.min(MAX_DOUBLINGS, health.isolations(node) - 1);
        return health.goodPeriods(node) >= GOOD_PERIODS << doublings;
    }

    /**
     * Assumes a faulty uplink for each rack in which most responsive nodes, and at least two, are about to be isolated
     * for a degraded network, and flags all its responsive nodes. Removes them from the {@code found} isolation
     * candidates, and returns how many candidates remain.
     */
    private int excludeUplinkFaults(final int found) {
        for (int node = 0; node < nodes.highWater(); node++) {
            final boolean isUplink = isResponsive(node)
                    && badInRack[nodes.rack(node)] > 1
                    && 2 * badInRack[nodes.rack(node)] > responsiveInRack[nodes.rack(node)];
            health.behindUplink(node, isUplink);
        }
        int left = 0;
        for (int i = 0; i < found; i++) {
            if (!health.isBehindUplink(candidates[i])) {
                candidates[left++] = candidates[i];
            }
        }
        return left;
    }

    /**
     * Sets or clears a node's network isolation. Always returns 0, which is what a released node adds to the count of
     * isolated ones.
     */
    private int isolate(final CommandContext command, final int node, final boolean on) {
        health.isolated(node, on);
        health.isolations(node, health.isolations(node) + (on ? 1 : 0));
        for (int chunk = nodes.firstChunk(node); chunk != RowTable.NONE; chunk = chunks.nextOnNode(chunk)) {
            isolation.isolate(command, chunk, ChunkTable.NETWORK_BIT, on);
        }
        return 0;
    }
}
