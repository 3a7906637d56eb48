package io.stowage.sim.limits;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rebuilds a lost node in virtual time, with the real engine and the SDK's queue of repositions. Copies share the
 * bandwidth of links and disks equally.
 */
final class NodeLoss implements LocalEngine.Observer, AutoCloseable {
    static final long MIB = 1 << 20;

    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final Limits LIMITS = new Limits(64, 128, 4, 1_024, 64, 1 << 16, 1 << 16, 1 << 16);
    private static final Sender OPERATOR = new Sender(Role.OPERATOR, 0, 1, 1_000);
    private static final int LOST_CHUNK = 1_000_000;
    private static final long START_MS = 1_000_000;
    private static final long STEP_MS = 100;
    private static final long TICK_MS = 1_000;
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(1);
    private static final long BYTES_PER_MEGABIT = 125_000;

    /** The cluster and its loss. The nodes are those that survive. */
    static final class Setup {
        int level = FeatureLevel.NEWEST;
        int nodes = 3;
        int disksPerNode = 24;
        long diskBytesPerSecond = 200 * MIB;
        int megabits = 10_000;
        int reportedMegabits = 10_000;
        long capBytesPerSecond;
        int managers = 1;
        int copiesPerManager = Integer.MAX_VALUE;
        int segments = 1_000;
        long segmentBytes = 256 * MIB;

        /** The k of EC(k,2), or 0 for three replicas. */
        int dataShards;

        /** The segments of extents that are one failure from loss. The last extent manager has them, and no others. */
        int segmentsAtRisk;

        /** The copies that an additional extent manager takes before all others, and never ends. */
        int hangingCopies;

        /** The time between two failovers, or 0 for none. */
        long failoverEveryMs;
    }

    /** The bytes that one granted copy moves through one direction of a node's link. */
    record Grant(long atMs, long bytes) {}

    private static final class Copy {
        private final Manager manager;
        private final Reposition reposition;
        private final int[] sources;
        private final long startMs;
        private double leftBytes;

        Copy(final Manager manager, final Reposition reposition, final long startMs, final long bytes) {
            this.manager = manager;
            this.reposition = reposition;
            this.startMs = startMs;
            sources = reposition.readFrom();
            leftBytes = bytes;
        }
    }

    /** The grants of each link: first the outgoing direction of every node, then the incoming one. */
    final List<List<Grant>> grants = new ArrayList<>();

    long elapsedMs;
    long atRiskRebuiltMs;
    long longestCopyMs;
    long requests;

    private final Setup setup;
    private final Random random = new Random(1);
    private final List<Manager> managers = new ArrayList<>();
    private final List<Copy> copies = new ArrayList<>();
    private LocalEngine server;
    private int rebuilt;

    private NodeLoss(final Setup setup) {
        this.setup = setup;
        server = new LocalEngine(new Engine(LIMITS, setup.level), START_MS)
                .observe(this)
                .start(1, 2, 3);
        server.require(server.configure(OPERATOR, ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000));
        if (setup.capBytesPerSecond > 0) {
            server.require(
                    server.configure(OPERATOR, ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, setup.capBytesPerSecond));
        }
        for (int chunk = 1; chunk <= chunkCount(); chunk++) {
            final IpAddresses.Words ip = IpAddresses.parse("10.0.0." + (nodeOf(chunk) + 1));
            server.require(server.registerChunk(OPERATOR, ip, chunk, "", 0, 0));
            final KeepAliveWriter keepAlive = server.keepAlive(new Sender(Role.CHUNK, chunk, 1, 1_000 + chunk), -1);
            keepAlive.fields().linkMegabits(setup.reportedMegabits).linkBestMegabits(setup.reportedMegabits);
            keepAlive.tier(Tier.CAPACITY, 1L << 44);
            server.require(server.submit(keepAlive.encodedLength()));
        }
        for (int link = 0; link < 2 * setup.nodes; link++) {
            grants.add(new ArrayList<>());
        }
    }

    static NodeLoss rebuild(final Setup setup) {
        try (NodeLoss loss = new NodeLoss(setup)) {
            loss.queueSegments();
            loss.run();
            return loss;
        }
    }

    private void queueSegments() {
        if (setup.hangingCopies > 0) {
            addManager(setup.hangingCopies, setup.hangingCopies, 1, true);
            exchange();
        }
        for (int i = 0; i < setup.managers; i++) {
            addManager((setup.segments + i) / setup.managers, setup.copiesPerManager, 1, false);
        }
        if (setup.segmentsAtRisk > 0) {
            addManager(setup.segmentsAtRisk, setup.copiesPerManager, 0, false);
        }
    }

    private void addManager(final int segments, final int maxCopies, final int redundancyLeft, final boolean hangs) {
        final Manager manager = new Manager(managers.size() + 1, hangs);
        managers.add(manager);
        manager.protocol.onConnected(manager);
        manager.protocol.repositions().maxRunning(maxCopies);
        for (int i = 0; i < segments; i++) {
            final int[] sources = random.ints(0, setup.nodes)
                    .distinct()
                    .limit(Math.max(1, setup.dataShards) + redundancyLeft)
                    .map(node -> node * setup.disksPerNode + random.nextInt(setup.disksPerNode) + 1)
                    .toArray();
            final Reposition segment = Reposition.recover(THICK, LOST_CHUNK)
                    .segmentBytes(setup.segmentBytes)
                    .redundancyLeft(redundancyLeft)
                    .sources(sources)
                    .attach(redundancyLeft);
            manager.protocol
                    .repositions()
                    .add(setup.dataShards == 0 ? segment.replicas(3) : segment.erasureCode(setup.dataShards, 2));
        }
    }

    private void run() {
        long downUntilMs = 0;
        while (rebuilt < setup.segments + setup.segmentsAtRisk) {
            if (elapsedMs > TIMEOUT_MS) {
                throw new AssertionError("only " + rebuilt + " segments were rebuilt");
            }
            if (elapsedMs >= downUntilMs) {
                exchange();
            }
            elapsedMs += STEP_MS;
            server.pass(STEP_MS);
            transfer();
            if (setup.failoverEveryMs > 0 && elapsedMs % setup.failoverEveryMs == 0) {
                downUntilMs = elapsedMs + 2 * TICK_MS;
            } else if (elapsedMs == downUntilMs) {
                failOver();
            } else if (elapsedMs > downUntilMs && elapsedMs % TICK_MS == 0) {
                server.tick(0);
            }
        }
        server.engine().verify();
    }

    /** Continues with another engine, which knows only the snapshot. */
    private void failOver() {
        server = server.restart(LIMITS);
        managers.forEach(manager -> manager.protocol.onLeaderChange(manager, nowNs()));
        server.tick(0);
    }

    private void exchange() {
        for (boolean isBusy = true; isBusy; ) {
            isBusy = false;
            for (final Manager manager : managers) {
                isBusy |= manager.poll();
            }
        }
    }

    private void transfer() {
        final int[] onLink = new int[2 * setup.nodes];
        final int[] onDisk = new int[chunkCount() + 1];
        for (final Copy copy : copies) {
            onDisk[copy.reposition.destination()]++;
            for (final int source : copy.sources) {
                onDisk[source]++;
                onLink[nodeOf(source)]++;
                onLink[incoming(copy.reposition)]++;
            }
        }
        for (final Copy copy : copies) {
            int linkSharers = onLink[incoming(copy.reposition)];
            int diskSharers = onDisk[copy.reposition.destination()];
            for (final int source : copy.sources) {
                linkSharers = Math.max(linkSharers, onLink[nodeOf(source)]);
                diskSharers = Math.max(diskSharers, onDisk[source]);
            }
            final double bytesPerSecond = Math.min(
                    (double) setup.megabits * BYTES_PER_MEGABIT / linkSharers,
                    (double) setup.diskBytesPerSecond / diskSharers);
            copy.leftBytes -= bytesPerSecond * STEP_MS / 1_000;
            if (copy.leftBytes <= 0) {
                end(copy);
            }
        }
        copies.removeIf(copy -> copy.leftBytes <= 0);
    }

    private void end(final Copy copy) {
        rebuilt++;
        longestCopyMs = Math.max(longestCopyMs, elapsedMs - copy.startMs);
        if (Integer.valueOf(0).equals(copy.reposition.attachment())) {
            atRiskRebuiltMs = elapsedMs;
        }
        copy.manager.protocol.endReposition(copy.reposition, true);
    }

    /** Returns the shortest time in which the links could have carried the copies at the given rate. */
    double boundMs(final long bytesPerSecond) {
        final long[] bytes = grants.stream()
                .mapToLong(link -> link.stream().mapToLong(Grant::bytes).sum())
                .toArray();
        // With three nodes, each replica has only one possible destination. Otherwise the load can be even.
        final double most = setup.nodes == 3
                ? Arrays.stream(bytes, setup.nodes, bytes.length).max().orElseThrow()
                : Arrays.stream(bytes).average().orElseThrow();
        return 1_000 * most / bytesPerSecond;
    }

    private int chunkCount() {
        return setup.nodes * setup.disksPerNode;
    }

    private int nodeOf(final int chunk) {
        return (chunk - 1) / setup.disksPerNode;
    }

    private int incoming(final Reposition reposition) {
        return setup.nodes + nodeOf(reposition.destination());
    }

    private long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(elapsedMs);
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        if (sessionId > 0 && sessionId <= managers.size()) {
            managers.get((int) sessionId - 1).receive(buffer, offset, length);
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (role == Role.EXTENT_MANAGER && id > 0) {
            managers.get(id - 1).receive(buffer, offset, length);
        }
    }

    @Override
    public void close() {
        server.close();
    }

    private final class Manager implements ExtentListener, FrameSink {
        private final int id;
        private final boolean hangs;
        private final ManagerProtocol protocol;
        private final Queue<UnsafeBuffer> inbox = new ArrayDeque<>();

        Manager(final int id, final boolean hangs) {
            this.id = id;
            this.hangs = hangs;
            final CommandIdentity identity = new CommandIdentity(Role.EXTENT_MANAGER, id, 1).cluster(1, 2);
            protocol = ManagerProtocol.create(new ExtentSettings(), new ExtentLedger(64), identity, this);
        }

        void receive(final DirectBuffer buffer, final int offset, final int length) {
            final byte[] frame = new byte[length];
            buffer.getBytes(offset, frame);
            inbox.add(new UnsafeBuffer(frame));
        }

        boolean poll() {
            final boolean hasFrames = !inbox.isEmpty();
            for (UnsafeBuffer frame; (frame = inbox.poll()) != null; ) {
                protocol.onFrame(frame, 0, frame.capacity(), nowNs());
            }
            return protocol.poll(nowNs()) > 0 || hasFrames;
        }

        @Override
        public void onReposition(final Reposition reposition) {
            if (hangs) {
                return;
            }
            final Copy copy = new Copy(this, reposition, elapsedMs, setup.segmentBytes);
            copies.add(copy);
            for (final int source : copy.sources) {
                grants.get(nodeOf(source)).add(new Grant(elapsedMs, setup.segmentBytes));
            }
            grants.get(incoming(reposition)).add(new Grant(elapsedMs, setup.segmentBytes * copy.sources.length));
        }

        @Override
        public ReserveAction onReserved(
                final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
            return ReserveAction.ABANDON;
        }

        @Override
        public long offer(final DirectBuffer buffer, final int offset, final int length) {
            requests += Engine.templateId(buffer, offset, length) == ReserveForRepositionDecoder.TEMPLATE_ID ? 1 : 0;
            server.apply(id, new UnsafeBuffer(buffer, offset, length), length);
            return 1;
        }

        @Override
        public int maxFrameLength() {
            return 64 << 10;
        }
    }
}
