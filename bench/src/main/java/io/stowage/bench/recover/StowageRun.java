package io.stowage.bench.recover;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameSink;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Limits;
import io.stowage.engine.local.LocalEngine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Simulates a rebuild with the real engine and the SDK's extent protocol. Messages take no time. */
final class StowageRun implements LocalEngine.Observer, AutoCloseable {
    private static final long CAPACITY = 1L << 46;
    private static final int LOST_CHUNK = 1_000_000;
    private static final int MAX_FRAME = 64 << 10;

    private final Scenario scenario;
    private final Loss loss;
    private final Copies copies;
    private final LocalEngine local;
    private final List<Manager> managers = new ArrayList<>();
    private final ArrayDeque<Manager> scheduled = new ArrayDeque<>();
    private final int[] held;
    private int mostSlots;
    private int left;
    private long atRisk;
    private double atRiskTime;

    private StowageRun(final Loss loss, final int extentManagers, final long seed) {
        this.loss = loss;
        scenario = loss.scenario();
        copies = new Copies(seed);
        held = new int[scenario.chunks() + 1];
        final int chunks = scenario.chunks();
        final int rows = chunks * extentManagers;
        local = BenchFleet.start(
                new Limits(chunks, chunks + 8, 4, chunks, extentManagers, rows, rows, 8 * rows),
                seed,
                new LocalEngine.Observer() {});
        register();
        local.observe(this);
        for (int i = 0; i < extentManagers; i++) {
            managers.add(new Manager(i + 1));
        }
    }

    static Outcome of(final Loss loss, final int extentManagers, final long seed) {
        try (StowageRun run = new StowageRun(loss, extentManagers, seed)) {
            return run.rebuild();
        }
    }

    private void register() {
        final BenchFleet fleet = new BenchFleet(local);
        fleet.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, scenario.slots());
        for (int chunk = 0; chunk < scenario.chunks(); chunk++) {
            final String address = "10.0." + (chunk >> 8) + '.' + (chunk & 0xFF);
            fleet.registerNode("n" + chunk, address, "z", "r" + scenario.rack(chunk));
            fleet.registerChunk(address, 0, CAPACITY);
            if (!scenario.isLost(chunk)) {
                fleet.keepAlive(id(chunk), CAPACITY);
            }
        }
    }

    private static int id(final int chunk) {
        return chunk + 1;
    }

    private Outcome rebuild() {
        managers.forEach(Manager::connect);
        settle();
        for (int i = 0; i < loss.extents().size(); i++) {
            managers.get(i % managers.size()).add(loss.extents().get(i));
        }
        left = loss.extents().size();
        atRisk = loss.atRisk();
        managers.forEach(Manager::schedule);
        copies.after(1, this::everySecond);
        settle();
        while (left > 0 && copies.next()) {
            settle();
        }
        return new Outcome(copies.seconds() / Copies.COPY_SECONDS, atRiskTime / Copies.COPY_SECONDS, mostSlots);
    }

    private void everySecond() {
        managers.forEach(Manager::schedule);
        copies.after(1, this::everySecond);
    }

    /** Polls the extent managers until none has work left. */
    private void settle() {
        while (!scheduled.isEmpty()) {
            scheduled.remove().poll();
        }
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer source, final int offset, final int length) {
        if (sessionId > 0) {
            managers.get((int) sessionId - 1).receive(source, offset, length);
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer source, final int offset, final int length) {
        if (role == Role.EXTENT_MANAGER && id > 0) {
            managers.get(id - 1).receive(source, offset, length);
        }
    }

    @Override
    public void close() {
        local.close();
    }

    /** An extent manager with its share of the extents. */
    private final class Manager implements ExtentListener, FrameSink {
        private final int id;
        private final ExtentProtocol protocol;
        private final ArrayDeque<byte[]> inbox = new ArrayDeque<>();
        private boolean isScheduled;

        Manager(final int id) {
            this.id = id;
            final CommandIdentity identity = new CommandIdentity(Role.EXTENT_MANAGER, id, 1)
                    .cluster(local.engine().clusterHigh(), local.engine().clusterLow());
            protocol = new ExtentProtocol(new ExtentSettings(), new ExtentLedger(64), identity, this);
        }

        void connect() {
            protocol.onConnected(this);
            schedule();
        }

        void add(final Loss.Extent extent) {
            final int[] sources = extent.survivors().clone();
            for (int i = 0; i < sources.length; i++) {
                sources[i] = id(sources[i]);
            }
            final Reposition segment = Reposition.recover(BenchFleet.THICK, LOST_CHUNK)
                    .redundancyLeft(extent.redundancyLeft(scenario))
                    .sources(sources)
                    .attach(extent);
            protocol.repositions()
                    .add(scenario.data() == 0 ? segment : segment.erasureCode(scenario.data(), scenario.parity()));
        }

        void receive(final DirectBuffer source, final int offset, final int length) {
            final byte[] frame = new byte[length];
            source.getBytes(offset, frame);
            inbox.add(frame);
            schedule();
        }

        void schedule() {
            if (!isScheduled) {
                isScheduled = true;
                scheduled.add(this);
            }
        }

        void poll() {
            isScheduled = false;
            final long nowNs = (long) (copies.seconds() * 1e9);
            while (!inbox.isEmpty()) {
                final byte[] frame = inbox.remove();
                protocol.onFrame(new UnsafeBuffer(frame), 0, frame.length, nowNs);
            }
            if (protocol.poll(nowNs) > 0) {
                schedule();
            }
        }

        @Override
        public void onReposition(final Reposition reposition) {
            hold(reposition, 1);
            copies.copy(() -> {
                hold(reposition, -1);
                end((Loss.Extent) Objects.requireNonNull(reposition.attachment()));
                protocol.endReposition(reposition, true);
                schedule();
            });
        }

        @Override
        public ReserveAction onReserved(
                final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
            return ReserveAction.ABANDON;
        }

        @Override
        public long offer(final DirectBuffer source, final int offset, final int length) {
            local.pass(BenchFleet.START_MS + (long) (copies.seconds() * 1_000) - local.nowMs());
            local.apply(id, new UnsafeBuffer(source, offset, length), length);
            return 1;
        }

        @Override
        public int maxFrameLength() {
            return MAX_FRAME;
        }
    }

    private void hold(final Reposition reposition, final int delta) {
        held[reposition.destination()] += delta;
        mostSlots = Math.max(mostSlots, held[reposition.destination()]);
        for (final int source : reposition.readFrom()) {
            held[source] += delta;
            mostSlots = Math.max(mostSlots, held[source]);
        }
    }

    private void end(final Loss.Extent extent) {
        left--;
        if (extent.redundancyLeft(scenario) == 0 && --atRisk == 0) {
            atRiskTime = copies.seconds();
        }
    }
}
