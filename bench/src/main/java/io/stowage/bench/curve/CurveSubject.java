package io.stowage.bench.curve;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A running system whose latency curve is measured.
 *
 * @param connect opens a client with the given listener for replies.
 * @param members the members' processes, by member index; empty for the idle baseline.
 * @param leader finds the leader's index, if the members' garbage is to be measured. They must then be JVMs.
 */
public record CurveSubject(
        String name,
        Function<IntConsumer, OpenLoopClient> connect,
        List<ProcessHandle> members,
        @Nullable IntSupplier leader) {
    /** A thread that only keeps the schedule. It shows the delays of the machine's timers and scheduler. */
    public static final CurveSubject IDLE = new CurveSubject(CurvePoint.IDLE, OpenLoopClient::idle, List.of(), null);
}
