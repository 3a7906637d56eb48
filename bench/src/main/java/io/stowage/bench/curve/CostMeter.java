package io.stowage.bench.curve;

import io.stowage.bench.harness.Processes;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.IntSupplier;

/** Measures the CPU time and garbage of a period. It reads them before and after the period, and does nothing during it. */
final class CostMeter {
    private static final int UNKNOWN = -1;

    private final CurveSubject subject;
    private final int leader;
    private final List<Allocations> allocations;
    private final double membersCpuSeconds;
    private final double clientCpuSeconds;
    private final long clientGcMs;

    /** Begins a period. The costly readings come first, so that the later ones do not include them. */
    CostMeter(final CurveSubject subject) {
        this.subject = subject;
        leader = leader();
        allocations = leader == UNKNOWN ? List.of() : allocations();
        membersCpuSeconds = membersCpuSeconds();
        clientCpuSeconds = Processes.cpuSeconds(ProcessHandle.current());
        clientGcMs = clientGcMs();
    }

    /** Ends the period. The garbage is left out if another member leads now. */
    CurvePoint.Cost finish(final int requests) {
        final double divisor = Math.max(1, requests);
        final long gcMs = clientGcMs() - clientGcMs;
        final double clientUs = (Processes.cpuSeconds(ProcessHandle.current()) - clientCpuSeconds) * 1e6 / divisor;
        final Double membersUs =
                subject.members().isEmpty() ? null : (membersCpuSeconds() - membersCpuSeconds) * 1e6 / divisor;
        if (leader != UNKNOWN) {
            final List<Allocations> now = allocations();
            if (leader() == leader) {
                return new CurvePoint.Cost(
                        membersUs,
                        now.getFirst().bytesSince(allocations.getFirst()) / divisor,
                        now.getLast().bytesSince(allocations.getLast()) / divisor,
                        clientUs,
                        gcMs);
            }
        }
        return new CurvePoint.Cost(membersUs, null, null, clientUs, gcMs);
    }

    private int leader() {
        final IntSupplier search = subject.leader();
        return search == null ? UNKNOWN : search.getAsInt();
    }

    /** Reads the leader, and then a follower. */
    private List<Allocations> allocations() {
        final List<ProcessHandle> members = subject.members();
        return List.of(
                Allocations.of(members.get(leader).pid()),
                Allocations.of(members.get((leader + 1) % members.size()).pid()));
    }

    private double membersCpuSeconds() {
        return subject.members().stream().mapToDouble(Processes::cpuSeconds).sum();
    }

    private static long clientGcMs() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }
}
