package io.stowage.tools.probe;

import io.stowage.probe.CpuSet;
import io.stowage.probe.Reading;
import io.stowage.probe.TuningProbe;
import io.stowage.probe.TuningProbe.IdleState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the frequency governor and idle states of the CPUs that run the server's main loop. */
final class PowerAdvisor {
    private static final String GOVERNOR = "governor";
    private static final String C_STATES = "C-states";

    /** The highest acceptable wake-up latency. C1 and C1E are within it; deeper states also flush the caches. */
    private static final long WAKE_LIMIT_US = 10;

    private final TuningProbe tuning;
    private final CpuSet loop;

    PowerAdvisor(final TuningProbe tuning, final CpuSet loop) {
        this.tuning = tuning;
        this.loop = loop;
    }

    Advice governor() {
        final CpuSet known =
                PinningAdvisor.set(loop.stream().filter(cpu -> tuning.governor(cpu) instanceof Reading.Measured));
        if (known.count() == 0) {
            return Advice.unknown(GOVERNOR, "no cpufreq in sysfs; look in the firmware or the hypervisor");
        }
        final CpuSet slow = PinningAdvisor.set(
                known.stream().filter(cpu -> !tuning.governor(cpu).orElse("").equals("performance")));
        if (slow.count() == 0) {
            return Advice.fine(GOVERNOR, "performance on CPU " + known);
        }
        final String names = slow.stream()
                .mapToObj(cpu -> tuning.governor(cpu).orElse("?"))
                .distinct()
                .collect(Collectors.joining(" and "));
        return Advice.change(
                GOVERNOR,
                names + " on CPU " + slow,
                "after a quiet moment, requests are served at a low clock rate",
                "cpupower -c " + slow + " frequency-set -g performance");
    }

    Advice idleStates() {
        if (loop.stream().noneMatch(cpu -> tuning.idleStates(cpu) instanceof Reading.Measured)) {
            return Advice.unknown(C_STATES, "no cpuidle in sysfs; look in the firmware or the hypervisor");
        }
        final Optional<IdleState> deepest =
                loop.stream().boxed().flatMap(this::deepStates).max(Comparator.comparingLong(IdleState::exitLatencyUs));
        if (deepest.isEmpty()) {
            return Advice.fine(C_STATES, "CPU " + loop + " wakes within " + WAKE_LIMIT_US + " us");
        }
        final CpuSet sleepy = PinningAdvisor.set(
                loop.stream().filter(cpu -> deepStates(cpu).findAny().isPresent()));
        return Advice.change(
                C_STATES,
                "CPU " + sleepy + " may sleep as deep as " + deepest.get().name(),
                "a request that finds the CPU asleep waits up to "
                        + deepest.get().exitLatencyUs() + " us",
                // -D disables all states with at least the given latency.
                "cpupower -c " + sleepy + " idle-set -D " + (WAKE_LIMIT_US + 1));
    }

    private Stream<IdleState> deepStates(final int cpu) {
        return tuning.idleStates(cpu).orElse(List.of()).stream().filter(state -> state.exitLatencyUs() > WAKE_LIMIT_US);
    }
}
