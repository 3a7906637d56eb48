package io.stowage.sim.simulation;

import io.stowage.client.space.ExtentProtocol;
import io.stowage.codecs.CommandKind;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Sinks and elevates of an extent manager, which need no reservation. They run on the chunks, so they survive its crashes.
 *
 * <p>Once nobody knows of them any more, because the state was lost, the extent manager was removed, or two processes spoke for it, what it runs may pass what is counted
 * until a new session has told of it.
 */
final class SimulatedCommands {
    /** Slots that extent managers share. */
    record Slots(CommandKind kind, int chunk) {}

    static final List<Slots> SHARED =
            List.of(new Slots(CommandKind.SINK, 1), new Slots(CommandKind.SINK, 2), new Slots(CommandKind.ELEVATE, 0));

    private final World world;
    private final int[] running = new int[SHARED.size()];
    private final int[] waiting = new int[SHARED.size()];

    /** Of those that run, how many nobody may know of. */
    private final int[] unknown = new int[SHARED.size()];

    /** Whether what begins there may be unknown too, because it was allowed before. */
    private final boolean[] isForgotten = new boolean[SHARED.size()];

    private boolean isKnown;

    SimulatedCommands(final World world) {
        this.world = world;
    }

    /** Tells a new process what still runs. */
    void preload(final ExtentProtocol protocol) {
        for (int i = 0; i < running.length; i++) {
            if (running[i] > 0) {
                protocol.preloadCommands(SHARED.get(i).kind, SHARED.get(i).chunk, running[i]);
            }
            waiting[i] = 0;
        }
    }

    /** Nobody knows what runs, nor what begins before the next session opens. */
    void forgotten() {
        isKnown = false;
        for (int i = 0; i < running.length; i++) {
            forgotten(i);
        }
    }

    private void forgotten(final int i) {
        isForgotten[i] = true;
        unknown[i] = running[i];
    }

    /** What ran on chunks that are gone counts no longer. */
    void endWithout(final Set<Integer> chunks) {
        for (int i = 0; i < running.length; i++) {
            final int chunk = SHARED.get(i).chunk;
            if (chunk != 0 && !chunks.contains(chunk)) {
                forgotten(i);
            }
        }
    }

    /** The engine took a new session; this side hears of it later. */
    void onKnown() {
        isKnown = true;
    }

    void onSession() {
        if (isKnown) {
            Arrays.fill(isForgotten, false);
        }
    }

    void work(final ExtentProtocol protocol) {
        final int i = world.below(SHARED.size());
        final Slots slots = SHARED.get(i);
        if (running[i] > 0 && (world.isCalm() || world.chance(100))) {
            if (!world.makes(Mistake.FORGOTTEN_COMMANDS)) {
                protocol.releaseSlot(slots.kind, slots.chunk);
            }
            running[i]--;
            unknown[i] = Math.min(unknown[i], running[i]);
        }
        if (world.isCalm()) {
            waiting[i] = 0;
        } else if (world.chance(60)) {
            waiting[i] += 1 + world.below(3);
        }
        while (waiting[i] > 0 && protocol.tryAcquireSlot(slots.kind, slots.chunk)) {
            waiting[i]--;
            running[i]++;
            unknown[i] += isForgotten[i] ? 1 : 0;
            world.seen.add("command begun");
        }
        protocol.wantSlots(slots.kind, slots.chunk, waiting[i]);
    }

    /** All that run are broken off. */
    void stop(final ExtentProtocol protocol) {
        for (int i = 0; i < running.length; i++) {
            for (; running[i] > 0; running[i]--) {
                if (!world.makes(Mistake.FORGOTTEN_COMMANDS)) {
                    protocol.releaseSlot(SHARED.get(i).kind, SHARED.get(i).chunk);
                }
            }
            unknown[i] = 0;
        }
    }

    boolean isIdle() {
        for (final int each : running) {
            if (each > 0) {
                return false;
            }
        }
        return true;
    }

    /** No more may run than are counted. */
    void check(final int em, final ToIntFunction<Slots> bound) {
        for (int i = 0; i < running.length; i++) {
            final int counted = bound.applyAsInt(SHARED.get(i));
            if (running[i] - unknown[i] > counted) {
                throw new InvariantBroken(
                        "S4",
                        "extent manager " + em + " runs " + running[i] + " commands at " + SHARED.get(i) + ", of which "
                                + unknown[i] + " may be unknown, and " + counted + " are counted");
            }
        }
    }
}
