package io.stowage.sim.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests command slots with the real engine and client, while extent managers restart and the network loses, duplicates
 * and reorders frames. No extent manager may run more commands than the engine counts for it, and their total must stay
 * within the limit.
 */
@Tag("slow")
class QuotaTest {
    private static final long HIGH = 0x5707;
    private static final long LOW = 0x27;
    private static final int CHUNKS = 3;
    private static final int LIMIT = 6;
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 40 : 8;

    /** Identifies a set of shared slots: those of a lease owner, or of the whole cluster (chunk 0). */
    private record Slots(CommandKind kind, int chunk) {}

    private static final List<Slots> SHARED = List.of(
            new Slots(CommandKind.SINK, 1),
            new Slots(CommandKind.SINK, 2),
            new Slots(CommandKind.SINK, 3),
            new Slots(CommandKind.ELEVATE, 0));

    /** The engine, the extent managers, and the simulated network between them. */
    private static final class World implements ReplySink, AutoCloseable {
        private final SplittableRandom random;
        private final Engine engine = new Engine(Limits.small(), FeatureLevel.NEWEST);
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64 << 10]);
        private final MessageHeaderEncoder header = new MessageHeaderEncoder();
        private final CommandIdentity operator = new CommandIdentity(Role.OPERATOR, 0, 1).cluster(HIGH, LOW);
        private final List<Manager> managers = new ArrayList<>();
        private boolean isFaultFree;
        private long nowMs = 1_000_000;
        private long session;

        World(final long seed, final int count) {
            random = new SplittableRandom(seed);
            apply(
                    0,
                    new ClusterStartEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .clusterHigh(HIGH)
                            .clusterLow(LOW)
                            .seed(seed)
                            .encodedLength());
            for (int chunk = 1; chunk <= CHUNKS; chunk++) {
                final RegisterChunkEncoder registration =
                        new RegistrationWriter().chunk(buffer, IpAddresses.parse("10.0.0." + chunk), 10_000, "");
                operator.writeTo(registration.header(), operator.nextCorrelationId());
                apply(0, registration.encodedLength());
            }
            configure(ConfigKey.SINK_LIMIT_PER_CHUNK, LIMIT);
            configure(ConfigKey.ELEVATE_LIMIT, LIMIT);
            for (int em = 1; em <= count; em++) {
                managers.add(new Manager(this, em));
            }
        }

        private void configure(final ConfigKey key, final long value) {
            final SetConfigEncoder config = new SetConfigEncoder().wrapAndApplyHeader(buffer, 0, header);
            operator.writeTo(config.header(), operator.nextCorrelationId());
            apply(0, config.value(value).key(key).encodedLength());
        }

        private void apply(final long from, final int bodyLength) {
            applyFrame(from, buffer, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
        }

        void applyFrame(final long from, final DirectBuffer frame, final int length) {
            engine.onEntry(LogPosition.after(engine.position(), length), nowMs, from, frame, 0, length, this);
        }

        @Override
        public void onReply(final long to, final DirectBuffer source, final int offset, final int length) {
            managers.stream()
                    .filter(each -> each.session == to)
                    .forEach(each -> each.incoming.add(copy(source, offset, length)));
        }

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer source, final int offset, final int length) {
            if (role == Role.EXTENT_MANAGER && id > 0) {
                managers.get(id - 1).incoming.add(copy(source, offset, length));
            }
        }

        private static UnsafeBuffer copy(final DirectBuffer source, final int offset, final int length) {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
            frame.putBytes(0, source, offset, length);
            return frame;
        }

        void step() {
            nowMs += isFaultFree ? 500 : random.nextInt(2_000);
            for (final Manager each : managers) {
                each.step();
            }
            check();
        }

        /**
         * Checks the running commands of each extent manager separately, because totals alone hide nearly every bug.
         */
        private void check() {
            final Map<Slots, Integer> allowed = new HashMap<>();
            final Map<String, Integer> bounds = new HashMap<>();
            engine.visitQuotas((em, kind, chunk, bound, allowance) -> {
                final Slots slots = new Slots(CommandKind.get((short) kind), chunk);
                allowed.merge(slots, allowance, Integer::sum);
                bounds.put(em + " " + slots, bound);
            });
            final Map<Slots, Integer> sums = new HashMap<>();
            for (final Manager each : managers) {
                each.running.forEach((slots, count) -> {
                    sums.merge(slots, count, Integer::sum);
                    assertThat(count)
                            .as("commands of extent manager %d at %s", each.id, slots)
                            .isLessThanOrEqualTo(bounds.getOrDefault(each.id + " " + slots, 0));
                });
            }
            assertThat(allowed.values()).allMatch(sum -> sum <= LIMIT);
            assertThat(sums.values()).allMatch(sum -> sum <= LIMIT);
        }

        @Override
        public void close() {
            engine.verify();
            engine.close();
        }
    }

    /** An extent manager whose running commands survive its restarts. */
    private static final class Manager implements ExtentListener, FrameSink {
        private final World world;
        private final int id;
        private final Map<Slots, Integer> running = new HashMap<>();
        private final Map<Slots, Integer> waiting = new HashMap<>();
        private final List<UnsafeBuffer> incoming = new ArrayList<>();
        private final List<UnsafeBuffer> outgoing = new ArrayList<>();
        private ManagerProtocol protocol;
        private long incarnation = 1;
        private long session;

        Manager(final World world, final int id) {
            this.world = world;
            this.id = id;
            protocol = start();
        }

        private ManagerProtocol start() {
            session = ++world.session;
            incoming.clear();
            final CommandIdentity identity =
                    new CommandIdentity(Role.EXTENT_MANAGER, id, incarnation).cluster(HIGH, LOW);
            final ManagerProtocol started = ManagerProtocol.create(
                    new ExtentSettings()
                            .heartbeatIntervalNs(1_000_000_000)
                            .requestTimeoutNs(5_000_000_000L)
                            .retryDelayNs(1_000_000)
                            .maxRetryDelayNs(50_000_000)
                            .reportIntervalNs(0),
                    new ExtentLedger(16),
                    identity,
                    this);
            running.forEach((slots, count) -> started.preloadCommands(slots.kind, slots.chunk, count));
            started.onConnected(this);
            return started;
        }

        private void step() {
            final SplittableRandom random = world.random;
            if (!world.isFaultFree && random.nextInt(300) == 0) {
                incarnation++;
                protocol = start();
            }
            work(SHARED.get(random.nextInt(SHARED.size())));
            protocol.poll(world.nowMs * 1_000_000);
            deliver(outgoing, frame -> world.applyFrame(session, frame, frame.capacity()));
            deliver(incoming, frame -> protocol.onFrame(frame, 0, frame.capacity(), world.nowMs * 1_000_000));
        }

        private void work(final Slots slots) {
            final SplittableRandom random = world.random;
            final int runs = running.getOrDefault(slots, 0);
            if (runs > 0 && random.nextInt(3) == 0) {
                protocol.releaseSlot(slots.kind, slots.chunk);
                running.merge(slots, -1, Integer::sum);
                begin(slots);
            } else if (random.nextInt(world.isFaultFree ? 2 : 8) == 0) {
                waiting.merge(slots, 1 + random.nextInt(4), Integer::sum);
            } else if (!world.isFaultFree && random.nextInt(20) == 0) {
                waiting.put(slots, 0);
            }
            protocol.wantSlots(slots.kind, slots.chunk, waiting.getOrDefault(slots, 0));
        }

        private void begin(final Slots slots) {
            while (waiting.getOrDefault(slots, 0) > 0 && protocol.tryAcquireSlot(slots.kind, slots.chunk)) {
                running.merge(slots, 1, Integer::sum);
                waiting.merge(slots, -1, Integer::sum);
            }
        }

        @Override
        public void onSlots(final CommandKind kind, final int chunk, final int free) {
            begin(new Slots(kind, chunk));
        }

        /**
         * Delivers the queued frames. Unless faults are off, their order is random, and some are lost or duplicated.
         */
        private void deliver(final List<UnsafeBuffer> frames, final java.util.function.Consumer<UnsafeBuffer> to) {
            for (int i = frames.size(); i > 0 && !frames.isEmpty(); i--) {
                final int at = world.isFaultFree ? 0 : world.random.nextInt(frames.size());
                final UnsafeBuffer frame = frames.get(at);
                final int fate = world.isFaultFree ? 50 : world.random.nextInt(100);
                if (fate < 85) {
                    frames.remove(at);
                }
                if (fate > 15) {
                    to.accept(frame);
                }
            }
        }

        @Override
        public long offer(final DirectBuffer source, final int offset, final int length) {
            outgoing.add(World.copy(source, offset, length));
            return 1;
        }

        @Override
        public int maxFrameLength() {
            return 64 << 10;
        }

        @Override
        public ReserveAction onReserved(
                final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
            return ReserveAction.ABANDON;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 12})
    @Tag("sized")
    void shouldNeverRunMoreThanIsCounted(final int managers) {
        for (int seed = 0; seed < SEEDS; seed++) {
            try (World world = new World(seed, managers)) {
                for (int step = 0; step < 1_500; step++) {
                    world.step();
                }
            }
        }
    }

    @Test
    void shouldStarveNoExtentManagerAndKeepSlotsBusy() {
        final int managers = 16;
        try (World world = new World(7, managers)) {
            world.isFaultFree = true;
            for (int step = 0; step < 200; step++) {
                world.step();
            }
            final Map<String, Integer> lastRun = new HashMap<>();
            long busy = 0;
            final int steps = 4_000;
            for (int step = 0; step < steps; step++) {
                world.step();
                for (final Manager each : world.managers) {
                    for (final Slots slots : SHARED) {
                        final int runs = each.running.getOrDefault(slots, 0);
                        busy += runs;
                        if (runs > 0) {
                            lastRun.put(each.id + " " + slots, step);
                        }
                    }
                }
            }
            assertThat(lastRun).hasSize(managers * SHARED.size());
            assertThat(lastRun.values()).allMatch(step -> step > steps / 2);
            assertThat((double) busy / (steps * (long) SHARED.size() * LIMIT)).isGreaterThan(0.8);
        }
    }
}
