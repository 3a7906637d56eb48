package io.stowage.tools.probe;

import io.stowage.common.text.Text;
import io.stowage.probe.CpuReport;
import io.stowage.probe.MemoryReport;
import io.stowage.probe.NetworkCards;
import io.stowage.probe.Reading;
import io.stowage.probe.TuningProbe;
import io.stowage.server.driver.CrowdedDriver;
import io.stowage.server.driver.SystemLimits;
import java.util.List;

/** Finds the system settings that add server latency on this machine, and suggests fixes. It changes nothing. */
final class Advisor {
    private static final String HUGE_PAGES = "huge pages";
    private static final String HUGE_PAGE_FILES = "/sys/kernel/mm/transparent_hugepage/";

    private final TuningProbe tuning;
    private final ServerNeeds server;

    Advisor(final TuningProbe tuning, final ServerNeeds server) {
        this.tuning = tuning;
        this.server = server;
    }

    List<Advice> advise(final CpuReport cpus, final MemoryReport memory, final Reading<NetworkCards> network) {
        final PinningAdvisor pinning = new PinningAdvisor(tuning, cpus, network, server);
        final PowerAdvisor power = new PowerAdvisor(tuning, pinning.loop());
        return List.of(
                power.governor(),
                power.idleStates(),
                pinning.sharedCores(),
                pinning.numaNode(),
                atLeast(
                        "net.core.rmem_max",
                        CrowdedDriver.RECEIVE_BUFFER_BYTES,
                        "a burst overflows the socket, and each lost datagram must be sent again"),
                atLeast(
                        "vm.max_map_count",
                        SystemLimits.memoryMapsFor(server.maxSessions()),
                        "the server runs out of mappings before it has " + Text.count(server.maxSessions())
                                + " sessions (session.max-sessions)"),
                hugePages(memory.transparentHugePages()));
    }

    private Advice atLeast(final String name, final long needed, final String cost) {
        final String topic = name.substring(name.lastIndexOf('.') + 1);
        return switch (tuning.sysctl(name)) {
            case Reading.Unavailable<Long>(String reason) -> Advice.unknown(topic, reason);
            case Reading.Measured<Long>(Long value) when value >= needed -> Advice.fine(topic, Text.count(value));
            case Reading.Measured<Long>(Long value) ->
                Advice.change(
                        topic,
                        Text.count(value) + ", and should be " + Text.count(needed),
                        cost,
                        "sysctl -w " + name + '=' + needed);
        };
    }

    // Advises against transparent huge pages set to "always". "madvise" is enough: the journal requests huge pages
    // itself, and the engine's tables gain nothing from them.
    private Advice hugePages(final Reading<String> mode) {
        if (mode instanceof Reading.Unavailable<String>(String reason)) {
            return Advice.unknown(HUGE_PAGES, reason);
        }
        final String found = "transparent: " + mode.orElse("");
        if (!mode.orElse("").equals("always")) {
            return Advice.fine(HUGE_PAGES, found);
        }
        final boolean compacts = tuning.hugePageDefrag().orElse("").equals("always");
        return Advice.change(
                HUGE_PAGES,
                found + (compacts ? ", defrag: always" : ""),
                "the loop stalls while the kernel clears or merges a huge page"
                        + (compacts ? ", and while it compacts memory to find one" : ""),
                "echo madvise > " + HUGE_PAGE_FILES + "enabled");
    }
}
