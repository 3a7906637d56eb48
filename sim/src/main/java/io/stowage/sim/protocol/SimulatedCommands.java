package io.stowage.sim.protocol;

import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.CommandKind;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Mistake;
import io.stowage.sim.simulation.World;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Simulates an extent manager's commands that transfer data between tiers (sink and elevate). They count against
 * concurrency limits, but reserve no space. They run on the chunks, so they survive its crashes.
 *
 * <p>The engine loses track of them if its state is lost, the extent manager is removed, or two processes use its
 * identity. More commands may then run than are counted, until a new session has reported them.
 */
final class SimulatedCommands {
    /**
     * Identifies a concurrency limit that all extent managers share: one kind of command on one chunk. Chunk 0 means
     * the whole cluster.
     */
    record Slots(CommandKind kind, int chunk) {}

    static final List<Slots> SHARED =
            List.of(new Slots(CommandKind.SINK, 1), new Slots(CommandKind.SINK, 2), new Slots(CommandKind.ELEVATE, 0));

    private final World world;
    private final int[] running = new int[SHARED.size()];
    private final int[] waiting = new int[SHARED.size()];

    /** For each concurrency limit in {@link #SHARED}, how many of the running commands the engine may not know of. */
    private final int[] unknown = new int[SHARED.size()];

    /**
     * For each concurrency limit in {@link #SHARED}, whether new commands may also be unknown to the engine, because
     * they use a quota that it no longer records.
     */
    private final boolean[] isForgotten = new boolean[SHARED.size()];

    private boolean isKnown;

    SimulatedCommands(final World world) {
        this.world = world;
    }

    /**
     * Registers the transfers between tiers that survived a crash with the new process's {@code protocol}, and drops
     * those that were waiting to start.
     */
    void preload(final ManagerProtocol protocol) {
        for (int i = 0; i < running.length; i++) {
            if (running[i] > 0) {
                protocol.preloadCommands(SHARED.get(i).kind, SHARED.get(i).chunk, running[i]);
            }
            waiting[i] = 0;
        }
    }

    /**
     * Marks the running transfers between tiers, and those that start before the next session opens, as unknown to the
     * engine, so that it need not count them.
     */
    void markForgotten() {
        isKnown = false;
        for (int i = 0; i < running.length; i++) {
            markForgotten(i);
        }
    }

    private void markForgotten(final int i) {
        isForgotten[i] = true;
        unknown[i] = running[i];
    }

    /**
     * Marks the transfers on chunks missing from {@code chunks}, the IDs that still exist, as unknown to the engine, so
     * that it need not count them.
     */
    void forgetRemovedChunks(final Set<Integer> chunks) {
        for (int i = 0; i < running.length; i++) {
            final int chunk = SHARED.get(i).chunk;
            if (chunk != 0 && !chunks.contains(chunk)) {
                markForgotten(i);
            }
        }
    }

    /**
     * Notes that the engine has accepted a new session, so that it must count the transfers that start after the client
     * learns of it in {@link #onSession}.
     */
    void onConnectAccepted() {
        isKnown = true;
    }

    void onSession() {
        if (isKnown) {
            Arrays.fill(isForgotten, false);
        }
    }

    void work(final ManagerProtocol protocol) {
        final int i = world.below(SHARED.size());
        final Slots slots = SHARED.get(i);
        if (running[i] > 0 && (world.areFaultsStopped() || world.chance(100))) {
            if (!world.makes(Mistake.FORGOTTEN_COMMANDS)) {
                protocol.releaseSlot(slots.kind, slots.chunk);
            }
            running[i]--;
            unknown[i] = Math.min(unknown[i], running[i]);
        }
        if (world.areFaultsStopped()) {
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

    /** Aborts all running transfers between tiers, and returns their concurrency permits to {@code protocol}. */
    void stop(final ManagerProtocol protocol) {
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

    /**
     * Checks that extent manager {@code em} runs no more transfers between tiers than the engine counts, apart from
     * those that the engine cannot know of (S4).
     *
     * @param bound returns the engine's count for a kind of transfer and a chunk.
     */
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
