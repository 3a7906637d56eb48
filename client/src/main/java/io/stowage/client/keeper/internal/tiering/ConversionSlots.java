package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.CommandKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and releases slots, the server's permits for concurrent moves between tiers, and reports to the server how
 * many conversions wait for one.
 */
@SuppressWarnings("doclint:missing")
public final class ConversionSlots {
    /**
     * A permit to run one move down to the CAPACITY tier (a sink) or up to the PERFORMANCE tier (an elevation).
     *
     * @param chunk the chunk whose quota is used; 0 for an elevation, whose quota is cluster-wide.
     */
    record Slot(CommandKind kind, int chunk) {}

    private final Map<Slot, Integer> held = new HashMap<>();
    private final IntPredicate mayOwnLeases;
    private Map<Slot, Integer> wanted = new HashMap<>();
    private Map<Slot, Integer> reported = new HashMap<>();

    public ConversionSlots(final IntPredicate mayOwnLeases) {
        this.mayOwnLeases = mayOwnLeases;
    }

    /**
     * Acquires a permit for one move between tiers. A move up uses a cluster-wide permit. A move down uses one of the
     * least busy of {@code chunks} that has one free, ignoring chunks that may not own leases unless none may. Returns
     * null if none is free, and counts the move as waiting in the next {@link #report}.
     */
    @Nullable
    Slot tryAcquire(final ManagerProtocol protocol, final CommandKind kind, final List<Integer> chunks) {
        final List<Integer> eligible =
                chunks.stream().filter(mayOwnLeases::test).toList();
        final List<Slot> choices = (kind == CommandKind.ELEVATE ? List.of(0) : eligible.isEmpty() ? chunks : eligible)
                .stream()
                        .map(chunk -> new Slot(kind, chunk))
                        .sorted(Comparator.comparingInt(
                                slot -> held.getOrDefault(slot, 0) + wanted.getOrDefault(slot, 0)))
                        .toList();
        for (final Slot slot : choices) {
            if (protocol.tryAcquireSlot(kind, slot.chunk)) {
                held.merge(slot, 1, Integer::sum);
                return slot;
            }
        }
        wanted.merge(choices.getFirst(), 1, Integer::sum);
        return null;
    }

    boolean isElevating() {
        return held.containsKey(new Slot(CommandKind.ELEVATE, 0));
    }

    void release(final ManagerProtocol protocol, final Slot slot) {
        protocol.releaseSlot(slot.kind, slot.chunk);
        held.computeIfPresent(slot, (ignored, count) -> count == 1 ? null : count - 1);
    }

    /**
     * Reports to the server how many moves between tiers have failed to get a slot (a concurrency permit) since the
     * last call, by direction and chunk, and resets those counts. Call it after each waiting move has tried once.
     */
    void report(final ManagerProtocol protocol) {
        reported.keySet().stream()
                .filter(slot -> !wanted.containsKey(slot))
                .forEach(slot -> protocol.wantSlots(slot.kind, slot.chunk, 0));
        wanted.forEach((slot, count) -> protocol.wantSlots(slot.kind, slot.chunk, count));
        reported = wanted;
        wanted = new HashMap<>();
    }
}
