package io.stowage.tools.probe;

import io.stowage.probe.CpuReport;
import io.stowage.probe.CpuReport.NumaNode;
import io.stowage.probe.CpuSet;
import io.stowage.probe.NetworkCardReport;
import io.stowage.probe.NetworkCards;
import io.stowage.probe.Reading;
import io.stowage.probe.TuningProbe;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks that the server's main loop has a core to itself, on the NUMA node of its network card. The loop runs on
 * {@code server.cpus}, or on any CPU if that is unset.
 */
final class PinningAdvisor {
    private static final String SHARED_CORES = "shared cores";
    private static final String NUMA = "NUMA node";

    /**
     * The fewest CPUs for which isolating a core is recommended. With fewer, too little is left for the media driver,
     * the journal and the JVM.
     */
    private static final int CPUS_FOR_ISOLATION = 4;

    private final TuningProbe tuning;
    private final CpuReport machine;
    private final ServerNeeds server;
    private final List<NetworkCardReport> cards;
    private final CpuSet online;
    private final CpuSet loop;

    PinningAdvisor(
            final TuningProbe tuning,
            final CpuReport machine,
            final Reading<NetworkCards> network,
            final ServerNeeds server) {
        this.tuning = tuning;
        this.machine = machine;
        this.server = server;
        cards = network.map(all -> cardsOf(all, server.host())).orElse(List.of());
        online = machine.online().orElse(CpuSet.of());
        final CpuSet pinned = set(server.cpus().stream().filter(online::contains));
        loop = pinned.count() > 0 ? pinned : online;
    }

    /** Returns the CPUs on which the server's main loop may run. */
    CpuSet loop() {
        return loop;
    }

    Advice sharedCores() {
        if (online.count() == 0) {
            return Advice.unknown(
                    SHARED_CORES, machine.online().whyUnavailable().orElse("no CPU is listed"));
        }
        final String cost = "requests wait while another thread has the core, for milliseconds at a time";
        final CpuSet isolated = machine.isolated().orElse(CpuSet.of());
        final boolean isPinned = server.cpus().stream().anyMatch(online::contains);
        final CpuSet wanted = isPinned ? loop : CpuSet.of(bestCpu());
        final CpuSet shared = set(coresOf(wanted).stream().filter(cpu -> !isolated.contains(cpu)));
        if (isPinned && shared.count() == 0) {
            return Advice.fine(SHARED_CORES, "the loop has CPU " + loop + " to itself");
        }
        final String found;
        if (isPinned) {
            found = "the loop is pinned to CPU " + loop + ", but other threads may run on CPU " + shared
                    + (shared.stream().anyMatch(loop::contains) ? "" : ", which shares its core");
        } else {
            found = server.isPinned()
                    ? "server.cpus is " + server.cpus() + ", but the CPUs are " + online
                    : "the loop is not pinned to a CPU";
        }
        if (shared.count() > 0 && online.count() < CPUS_FOR_ISOLATION) {
            return Advice.change(
                    SHARED_CORES,
                    found + ", and the machine has none to spare",
                    cost,
                    "give the machine " + CPUS_FOR_ISOLATION + " CPUs or more");
        }
        // Keep the current pinning unless it covers more than half of the CPUs, or is on another NUMA node than the
        // card.
        final boolean keepsCpus = isPinned
                && coresOf(wanted).count() <= online.count() / 2
                && numaNode().verdict() != Advice.Verdict.CHANGE;
        final CpuSet chosen = keepsCpus ? wanted : CpuSet.of(bestCpu());
        final CpuSet toIsolate = set(IntStream.concat(isolated.stream(), coresOf(chosen).stream()));
        final List<String> remedy = new ArrayList<>();
        if (!keepsCpus) {
            remedy.add(pinTo(chosen));
        }
        if (!toIsolate.equals(isolated)) {
            remedy.add("isolcpus=" + toIsolate + " on the kernel's command line, and reboot");
        }
        return Advice.change(SHARED_CORES, found, cost, remedy.toArray(String[]::new));
    }

    Advice numaNode() {
        if (machine.numaNodes() instanceof Reading.Unavailable<List<NumaNode>>(String reason)) {
            return Advice.unknown(NUMA, reason);
        }
        if (machine.numaNodes().orElse(List.of()).stream()
                        .filter(node -> node.cpus().count() > 0)
                        .count()
                < 2) {
            return Advice.fine(NUMA, "the machine has only one");
        }
        final CpuSet near = cpusNearCards();
        if (near.count() == 0 || online.count() == 0) {
            return Advice.unknown(NUMA, "no network card in use reports its NUMA node");
        }
        final String where = cards.stream()
                .flatMap(
                        card -> tuning
                                .numaNodeOfCard(card.name())
                                .map(node -> card.name() + " is on node " + node)
                                .toOptional()
                                .stream())
                .collect(Collectors.joining(", "));
        final CpuSet far = set(loop.stream().filter(cpu -> !near.contains(cpu)));
        return far.count() == 0
                ? Advice.fine(NUMA, where + ", as the loop is")
                : Advice.change(
                        NUMA,
                        where + ", but the loop may run on CPU " + far + " of another",
                        "each request and each reply crosses the link between the processors",
                        pinTo(CpuSet.of(bestCpu())));
    }

    /**
     * Returns the best CPU for the main loop. Prefers the network card's NUMA node, then an isolated CPU, then the
     * highest number, because the first CPUs get most of the kernel's own work.
     */
    private int bestCpu() {
        final CpuSet near = cpusNearCards();
        final CpuSet isolated = machine.isolated().orElse(CpuSet.of());
        return online.stream()
                .boxed()
                .max(Comparator.<Integer, Boolean>comparing(near::contains)
                        .thenComparing(isolated::contains)
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }

    private CpuSet cpusNearCards() {
        final TreeSet<Integer> nodes = new TreeSet<>();
        cards.forEach(card -> tuning.numaNodeOfCard(card.name()).toOptional().ifPresent(nodes::add));
        return set(machine.numaNodes().orElse(List.of()).stream()
                .filter(node -> nodes.contains(node.number()))
                .flatMapToInt(node -> node.cpus().stream()));
    }

    private CpuSet coresOf(final CpuSet cpus) {
        return set(cpus.stream().flatMap(cpu -> tuning.siblings(cpu).orElse(CpuSet.of(cpu)).stream()));
    }

    /**
     * Returns the physical cards that are up and carry the server's address. If the host is a name, or no card has the
     * address, returns all physical cards that are up.
     */
    private static List<NetworkCardReport> cardsOf(final NetworkCards network, final String host) {
        final Reading<NetworkCardReport> carrying = carrying(network, host);
        return carrying.map(network::under).orElse(network.all()).stream()
                .filter(card ->
                        card.kind().equals(NetworkCardReport.HARDWARE) && card.state() == NetworkCardReport.State.UP)
                .toList();
    }

    private static Reading<NetworkCardReport> carrying(final NetworkCards network, final String host) {
        try {
            return network.carrying(InetAddress.ofLiteral(host));
        } catch (final IllegalArgumentException aName) {
            return Reading.unavailable(host + " is not an address");
        }
    }

    private static String pinTo(final CpuSet cpus) {
        return "server.cpus = \"" + cpus + "\" in stowage.conf";
    }

    static CpuSet set(final IntStream cpus) {
        return CpuSet.of(cpus.toArray());
    }
}
