package io.stowage.bench.rebalance;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Sessions;
import io.stowage.bench.rebalance.BalanceScenario.Pace;
import io.stowage.bench.rebalance.BalanceScenario.Trait;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.DrainQueryEncoder;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RebalanceQueryEncoder;
import io.stowage.codecs.RebalanceReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SlotsFreedDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;

/** Runs the real engine with simulated chunks and extent managers. Messages take no time. */
final class ModelCluster implements LocalEngine.Observer, AutoCloseable {
    static final long PERIOD_MS = 60_000;
    static final long HEARTBEAT_MS = 5_000;
    private static final long TICK_MS = 1_000;
    private static final int FLAPPING_ONE_IN = 50;
    private static final int DEAD_ONE_IN = 10;
    private static final int WRITTEN_ONE_IN = 1_000;

    final BalanceScenario scenario;
    final GroundTruth truth;
    final LocalEngine local;
    final Clock clock;
    final SplittableRandom random;
    final int spaceClass;
    final double lowerBoundBytes;

    private final BenchFleet fleet;
    private final List<ModelManager> managers = new ArrayList<>();
    private final double changeAtBytes;
    private long lastCopyAtMs;
    private long lastDrainedAtMs;
    private int copying;

    /** Builds the cluster, and runs it up to the moment at which moves begin. */
    ModelCluster(final BalanceScenario scenario, final long seed) {
        this.scenario = scenario;
        truth = new GroundTruth(scenario, seed);
        random = new SplittableRandom(seed).split();
        lowerBoundBytes = truth.lowerBoundBytes();
        changeAtBytes = random.nextDouble(0.1, 0.9)
                * (truth.undrainedBytes() > 0 ? (double) truth.undrainedBytes() : lowerBoundBytes);
        spaceClass = SpaceClasses.of(
                Tier.CAPACITY, scenario.has(Trait.THIN) ? Provision.THIN : Provision.THICK, Priority.NORMAL);
        final int chunks = truth.chunks.size();
        final int rows = chunks * scenario.extentManagers();
        local = BenchFleet.start(
                new Limits(chunks, chunks + 8, 4, chunks, scenario.extentManagers(), rows, 2 * chunks, 3 * rows),
                seed,
                this);
        clock = new Clock(local);
        fleet = new BenchFleet(local);
        fleet.configure(ConfigKey.TOPOLOGY_STABLE_MS, scenario.has(Trait.NO_BALANCE) ? 1_440 * PERIOD_MS : PERIOD_MS);
        truth.chunks.forEach(this::start);
        for (int i = 0; i < scenario.extentManagers(); i++) {
            managers.add(new ModelManager(this, i));
            if (!scenario.has(Trait.DEAD_MANAGERS) || i % DEAD_ONE_IN != 0) {
                managers.getLast().start();
            }
        }
        clock.every(TICK_MS, 0, () -> local.tick(0));
        clock.pass(PERIOD_MS - 1);
        truth.chunks.stream().filter(each -> each.isDraining).forEach(this::drain);
        if (scenario.has(Trait.WRITES)) {
            clock.every(
                    PERIOD_MS * WRITTEN_ONE_IN / truth.extents.size(),
                    0,
                    () -> managers.get(random.nextInt(managers.size())).write());
        }
    }

    private void start(final BalancedChunk chunk) {
        final String address = "10.0." + (chunk.node >> 8) + '.' + (chunk.node & 0xFF);
        final int onNode = chunk.index % scenario.shape().chunks();
        if (onNode == 0) {
            fleet.registerNode("n" + chunk.node, address, "z", "r" + chunk.rack);
        }
        fleet.registerChunk(address, onNode, chunk.capacityBytes);
        chunk.slowness = Math.pow(scenario.pace().slowest(), random.nextDouble());
        keepAlive(chunk);
        clock.every(HEARTBEAT_MS, random.nextLong(HEARTBEAT_MS), () -> keepAlive(chunk));
        // Counted from the last, so that one of the chunks that join is among them.
        if (scenario.has(Trait.FLAPPING) && (truth.chunks.size() - chunk.id()) % FLAPPING_ONE_IN == 0) {
            clock.after(random.nextLong(PERIOD_MS), () -> flap(chunk));
        }
    }

    private void flap(final BalancedChunk chunk) {
        final long unresponsiveMs = random.nextLong(20_000, 40_000);
        chunk.unresponsiveUntilMs = clock.nowMs() + unresponsiveMs;
        clock.after(unresponsiveMs + random.nextLong(20_000, 60_000), () -> flap(chunk));
    }

    private void keepAlive(final BalancedChunk chunk) {
        if (clock.nowMs() >= chunk.unresponsiveUntilMs) {
            final KeepAliveWriter alive = local.keepAlive(Sessions.chunk(chunk.id()), chunk.fence);
            alive.tier(Tier.CAPACITY, chunk.capacityBytes)
                    .thinUsedNormal(scenario.has(Trait.THIN) ? chunk.storedBytes : 0);
            local.require(local.submit(alive.encodedLength()));
            chunk.fence = local.fence();
        }
    }

    private void drain(final BalancedChunk chunk) {
        local.require(local.removeChunk(fleet.as(0), chunk.id()));
        managers.forEach(each -> each.evacuate(chunk));
    }

    BalancedChunk chunk(final long id) {
        return truth.chunks.get((int) id - 1);
    }

    /**
     * Schedules {@code whenDone} for the end of a simulated copy. If the source or destination is unresponsive now, the
     * copy starts when both respond again.
     */
    void copy(
            final Extent.Segment segment,
            final BalancedChunk source,
            final BalancedChunk destination,
            final Runnable whenDone) {
        final Pace pace = scenario.pace();
        final double ms = (double) pace.extentMs()
                * (double) segment.extent.storedBytes
                / Shape.EXTENT_BYTES
                * Math.pow(pace.copySpread(), random.nextDouble(-1, 1))
                * Math.max(source.slowness, destination.slowness)
                * ((double) truth.movedBytes < changeAtBytes ? 1 : pace.change());
        final long waitMs =
                Math.max(0, Math.max(source.unresponsiveUntilMs, destination.unresponsiveUntilMs) - clock.nowMs());
        copying++;
        clock.after(waitMs + 1 + (long) ms, () -> {
            copying--;
            lastCopyAtMs = clock.nowMs();
            lastDrainedAtMs = segment.chunk.isDraining ? lastCopyAtMs : lastDrainedAtMs;
            whenDone.run();
        });
    }

    long lastCopyAtMs() {
        return lastCopyAtMs;
    }

    long lastDrainedAtMs() {
        return lastDrainedAtMs;
    }

    /** Returns whether all drains and copies have finished, and the engine reports the cluster as even. */
    boolean isAtRest() {
        return copying == 0 && truth.undrainedBytes() == 0 && balance().state() == BalanceState.EVEN;
    }

    /** Queries the balance status. The result is valid until the next command. */
    RebalanceReplyDecoder.RowsDecoder balance() {
        local.require(local.submit(
                local.begin(new RebalanceQueryEncoder(), fleet.as(0)).encodedLength()));
        return local.reply(new RebalanceReplyDecoder()).rows().next();
    }

    /** Queries the drain status. The result is valid until the next command. */
    DrainReplyDecoder.RowsDecoder drain() {
        final DrainQueryEncoder query = local.begin(new DrainQueryEncoder(), fleet.as(0));
        query.chunksCount(0);
        local.require(local.submit(query.encodedLength()));
        return local.reply(new DrainReplyDecoder()).rows().next();
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer frame, final int offset, final int length) {
        if (role == Role.EXTENT_MANAGER && Engine.templateId(frame, offset, length) == SlotsFreedDecoder.TEMPLATE_ID) {
            clock.after(0, managers.get(id - 1)::work);
        }
    }

    @Override
    public void close() {
        try (local) {
            local.engine().verify();
        }
    }
}
