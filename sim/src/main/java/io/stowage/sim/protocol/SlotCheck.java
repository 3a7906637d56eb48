package io.stowage.sim.protocol;

import io.stowage.codecs.CommandKind;
import io.stowage.engine.Engine;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Segment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks S4: the engine counts every running copy against the concurrency limit (slots) of its destination and of each
 * source. Copies are checked one by one, because totals hide nearly every bug. An extent manager whose slots have
 * expired must already have been asked to stop its copies, or be asked as soon as it reconnects.
 */
final class SlotCheck {
    /** The engine's record of a running segment copy: its extent manager and the chunks involved. */
    private record Held(int em, int destination, Set<Integer> sources) {}

    private SlotCheck() {}

    static void check(final Engine engine, final List<SimulatedExtentManager> ems) {
        final Map<Long, Held> held = held(engine);
        for (final SimulatedExtentManager em : ems) {
            for (final Segment segment : em.table()) {
                if (segment.reposition() != 0 && em.mustHoldSlots(segment)) {
                    requireHeld(em.id(), segment, held.get(segment.reposition()));
                }
            }
        }
    }

    /**
     * Checks concurrent transfers between tiers. For each kind of transfer and chunk, the engine permits at most
     * {@code limit} in total, and no extent manager runs more than the engine counts for it.
     *
     * @param chunks the IDs of the existing chunks; transfers on others are exempt from the second check.
     */
    static void checkCommands(
            final Engine engine, final List<SimulatedExtentManager> ems, final Set<Integer> chunks, final int limit) {
        final Map<String, Integer> bounds = new HashMap<>();
        final Map<SimulatedCommands.Slots, Integer> allowed = new HashMap<>();
        engine.visitQuotas((em, kind, chunk, bound, allowance) -> {
            final SimulatedCommands.Slots slots = new SimulatedCommands.Slots(CommandKind.get((short) kind), chunk);
            bounds.put(em + " " + slots, bound);
            allowed.merge(slots, allowance, Integer::sum);
        });
        allowed.forEach((slots, sum) -> {
            if (sum > limit) {
                throw new InvariantBroken("S4", sum + " commands may run at " + slots + ", and " + limit + " at most");
            }
        });
        for (final SimulatedExtentManager em : ems) {
            em.commands().forgetRemovedChunks(chunks);
            em.commands().check(em.id(), slots -> bounds.getOrDefault(em.id() + " " + slots, 0));
        }
    }

    private static void requireHeld(final int em, final Segment copy, final @Nullable Held held) {
        if (held == null
                || held.em != em
                || held.destination != copy.chunk
                || !held.sources.containsAll(copy.readFrom())) {
            throw new InvariantBroken(
                    "S4",
                    "extent manager " + em + " copies from " + copy.readFrom() + " to " + copy.chunk + " as number "
                            + copy.reposition() + ", for which slots are held by " + held);
        }
    }

    /** Checks that the engine counts no segment copy as running after convergence. */
    static void checkHealed(final Engine engine) {
        final Map<Long, Held> held = held(engine);
        if (!held.isEmpty()) {
            throw new InvariantBroken("S3", "no copy is running, but slots are held by " + held);
        }
    }

    private static Map<Long, Held> held(final Engine engine) {
        final Map<Long, Held> held = new HashMap<>();
        engine.visitRepositions((em, number, destination, sources) -> {
            final Set<Integer> read = new HashSet<>();
            for (final int source : sources) {
                read.add(source);
            }
            held.put(number, new Held(em, destination, read));
        });
        return held;
    }
}
