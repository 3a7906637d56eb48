package io.stowage.bench.endurance;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.codecs.Role;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import java.util.SplittableRandom;

/**
 * The endurance workload: simulated extent managers, chunks and an operator, with queries and clock ticks.
 * Single-threaded.
 */
final class Load implements AutoCloseable {
    private static final int ODDS = 10_000;
    private static final int VIEWS = 500;
    private static final int KEEP_ALIVES = 1_500;
    private static final int ISOLATIONS = 1;
    private static final int COMMANDS_PER_TICK = 1_000;
    private static final long TICK_MS = 10;

    private final ReplyCounts answers = new ReplyCounts();
    private final Sender operator = new Sender(Role.OPERATOR, 0, 0, 1);
    private final LocalEngine local;
    private final SplittableRandom random;
    private final BusyChunk[] chunks;
    private final BusyExtentManager[] ems;
    private final int[] chunkIds;
    private int isolated;

    Load(final EnduranceOptions options) {
        random = new SplittableRandom(options.seed());
        final FleetShape shape = new FleetShape(options.chunks());
        final int rows = options.ems() * options.chunks() * SpaceClass.COUNT;
        local = BenchFleet.start(
                new Limits(
                        options.chunks(),
                        shape.limits().domains(),
                        1,
                        options.chunks(),
                        options.ems(),
                        rows,
                        rows,
                        rows),
                options.seed(),
                answers);
        final BenchFleet fleet = new BenchFleet(local);
        chunkIds = new int[options.chunks()];
        chunks = new BusyChunk[options.chunks()];
        for (int i = 0; i < chunks.length; i++) {
            chunkIds[i] = fleet.register(shape, i, 0);
            if (chunkIds[i] != chunkIds[0] + i) {
                throw new IllegalStateException("the chunk ids are not consecutive");
            }
            chunks[i] = new BusyChunk(local, random.split(), chunkIds[i]);
            chunks[i].settle();
        }
        ems = new BusyExtentManager[options.ems()];
        for (int i = 0; i < ems.length; i++) {
            ems[i] = new BusyExtentManager(local, operator, random.split(), i + 1, chunkIds);
        }
    }

    Engine engine() {
        return local.engine();
    }

    ReplyCounts answers() {
        return answers;
    }

    /** Runs until the engine has applied at least {@code until} commands in total. */
    void run(final long until) {
        long nextTick = local.engine().commands() / COMMANDS_PER_TICK + 1;
        while (local.engine().commands() < until) {
            if (local.engine().commands() >= nextTick * COMMANDS_PER_TICK) {
                nextTick++;
                local.tick(TICK_MS);
            }
            step();
        }
    }

    private void step() {
        final int roll = random.nextInt(ODDS);
        if (roll < VIEWS) {
            local.space(operator, chunkIds[random.nextInt(chunkIds.length)]);
        } else if (roll < VIEWS + KEEP_ALIVES) {
            chunks[random.nextInt(chunks.length)].step();
        } else if (roll < VIEWS + KEEP_ALIVES + ISOLATIONS) {
            isolate();
        } else {
            ems[random.nextInt(ems.length)].step();
        }
    }

    private void isolate() {
        if (isolated == 0) {
            isolated = chunkIds[random.nextInt(chunkIds.length)];
            local.isolate(operator, isolated, true);
        } else {
            local.isolate(operator, isolated, false);
            isolated = 0;
        }
    }

    /** Sends final reports and keepalives, and returns whether the engine's accounting matches the clients' state. */
    boolean settleAndCompare() {
        for (final BusyExtentManager em : ems) {
            em.settle();
        }
        boolean matches = true;
        for (int i = 0; i < chunks.length; i++) {
            chunks[i].settle();
            for (final SpaceReplyDecoder.RowsDecoder row = local.space(operator, chunkIds[i]); row.hasNext(); ) {
                matches &= matches(row.next(), i);
            }
        }
        return matches;
    }

    private boolean matches(final SpaceReplyDecoder.RowsDecoder row, final int chunkIndex) {
        final Tier tier = row.tier();
        return row.thick() == bytes(chunkIndex, tier, 0, false)
                && row.thickRx() == bytes(chunkIndex, tier, 0, true)
                && row.thinNominal() == bytes(chunkIndex, tier, 1, false)
                && row.thinRx() == bytes(chunkIndex, tier, 1, true)
                && row.thinUsed() == chunks[chunkIndex].used(tier)
                && (row.thickPending() | row.thinPending() | row.thinNewFresh() | row.thinNewAging()) == 0
                && row.allocated() == row.thick() + row.thickRx() + row.thinUsed() + row.thinRx();
    }

    private long bytes(final int chunkIndex, final Tier tier, final int provision, final boolean rx) {
        long sum = 0;
        for (final BusyExtentManager em : ems) {
            for (int priority = 0; priority < SpaceClass.PRIORITIES; priority++) {
                final int spaceClass = SpaceClass.of(tier.value(), provision, priority);
                sum += em.table().bytes(Segments.rowOf(chunkIndex, spaceClass), rx);
            }
        }
        return sum;
    }

    @Override
    public void close() {
        local.close();
    }
}
