package io.stowage.system.cluster;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Tier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;

/**
 * A test extent manager that keeps a table of three-replica extents and rebuilds the segments of lost chunks. Copies
 * are simulated and take a fixed time.
 */
final class RebuildingExtentManager implements ExtentListener, AutoCloseable {
    private static final int SPACE_CLASS = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final int REPLICAS = 3;
    private static final int EXTENTS_PER_REQUEST = 10;
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** The interval at which one extent is allocated and one freed under load. */
    private static final long LOAD_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** An extent: which chunk has each replica, and under which version it was reserved. */
    private static final class Extent {
        private final int[] chunks = new int[REPLICAS];
        private final long[] versions = new long[REPLICAS];
        private boolean isBeingRebuilt;
    }

    /** A simulated copy and its completion time. */
    private record Copy(Reposition reposition, long endNs) {}

    private final ExtentManagerClient client;
    private final Set<Integer> victimChunks;
    private final long copyNs;
    private final List<Extent> extents = new ArrayList<>();
    private final Set<Integer> lost = new HashSet<>();
    private final ArrayDeque<Copy> copies = new ArrayDeque<>();
    private long loadDueNs = System.nanoTime();
    private long rebuilt;
    private int requested;
    private int wanted;

    /**
     * Starts to connect. {@code victimChunks} lists the chunks that the test will kill; the loss of any other chunk fails the
     * test.
     */
    RebuildingExtentManager(final SessionContext session, final Set<Integer> victimChunks, final long copyNs) {
        this.victimChunks = victimChunks;
        this.copyNs = copyNs;
        client = ExtentManagerClient.asyncConnect(new ExtentManagerClient.Context()
                .withoutTableIdentity()
                .session(session)
                .settings(new ExtentSettings().reportIntervalNs(REPORT_INTERVAL_NS))
                .listener(this));
    }

    /**
     * Requests another batch of extents if needed to reach {@code count}. Returns true once the table has that many.
     */
    boolean fill(final int count) {
        wanted = count;
        if (client.isReady() && extents.size() + requested < count) {
            allocate(EXTENTS_PER_REQUEST);
        }
        return extents.size() >= count;
    }

    private void allocate(final int count) {
        if (client.reserveForAllocation(SPACE_CLASS, Purpose.NEW, REPLICAS, count, 0) > 0) {
            requested += count;
        }
    }

    /**
     * Requests one new extent, at most once per load interval and only while the client is ready. Then also frees the
     * oldest extent, if the table is above its target size and that extent is not being rebuilt.
     */
    void load() {
        if (!client.isReady() || System.nanoTime() - loadDueNs < 0) {
            return;
        }
        loadDueNs = System.nanoTime() + LOAD_INTERVAL_NS;
        allocate(1);
        // Free only surplus extents, so that the table does not shrink while there is no leader.
        if (extents.size() > wanted && !extents.getFirst().isBeingRebuilt) {
            final Extent oldest = extents.removeFirst();
            for (int i = 0; i < REPLICAS; i++) {
                drop(oldest, i);
            }
        }
    }

    private void drop(final Extent extent, final int replica) {
        client.removeSegments(
                extent.versions[replica],
                extent.chunks[replica],
                SPACE_CLASS,
                1,
                client.protocol().extentBytes());
    }

    int poll() {
        final int work = client.poll();
        // A live chunk that was declared lost would reconnect and get new segments, which this class would rebuild
        // forever.
        if (!victimChunks.containsAll(lost)) {
            throw new AssertionError("living chunks were taken for lost: "
                    + lost.stream()
                            .filter(chunk -> !victimChunks.contains(chunk))
                            .sorted()
                            .toList());
        }
        final long nowNs = System.nanoTime();
        while (!copies.isEmpty() && nowNs - copies.element().endNs >= 0) {
            end(copies.remove().reposition);
        }
        return work;
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); ) {
            int replica = 0;
            Extent extent = new Extent();
            requested -= (int) items.next().extents();
            for (final var chunks = items.chunks(); chunks.hasNext(); ) {
                extent.versions[replica] = version;
                extent.chunks[replica++] = (int) chunks.next().chunk();
                if (replica == REPLICAS) {
                    extents.add(extent);
                    rebuild(extent);
                    extent = new Extent();
                    replica = 0;
                }
            }
        }
        return ReserveAction.ACCEPT;
    }

    @Override
    public void onUnknown(final long correlationId) {
        requested = 0;
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length) {
        if (templateId == ChunkStateChangedDecoder.TEMPLATE_ID) {
            final ChunkStateChangedDecoder changed =
                    new ChunkStateChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (changed.health() == Health.LOST && lost.add((int) changed.chunk())) {
                extents.forEach(this::rebuild);
            }
        }
    }

    /**
     * Queues the rebuild of one lost replica of an extent. Does nothing if none or all are lost, or if a rebuild of the
     * extent is already pending: one at a time ensures that the second is placed apart from the first.
     */
    private void rebuild(final Extent extent) {
        int missing = -1;
        int alive = 0;
        final int[] sources = new int[REPLICAS];
        for (int i = 0; i < REPLICAS; i++) {
            if (lost.contains(extent.chunks[i])) {
                missing = i;
            } else {
                sources[alive++] = extent.chunks[i];
            }
        }
        if (missing >= 0 && alive > 0 && !extent.isBeingRebuilt) {
            extent.isBeingRebuilt = true;
            client.repositions()
                    .add(Reposition.recover(SPACE_CLASS, extent.chunks[missing])
                            .replicas(REPLICAS)
                            .redundancyLeft(alive - 1)
                            .sources(Arrays.copyOf(sources, alive))
                            .attach(extent));
        }
    }

    @Override
    public void onReposition(final Reposition reposition) {
        copies.add(new Copy(reposition, System.nanoTime() + copyNs));
    }

    private void end(final Reposition reposition) {
        final Extent extent = (Extent) Objects.requireNonNull(reposition.attachment());
        client.endReposition(reposition, true);
        for (int i = 0; i < REPLICAS; i++) {
            if (lost.contains(extent.chunks[i])) {
                drop(extent, i);
                extent.chunks[i] = reposition.destination();
                extent.versions[i] = reposition.version();
                break;
            }
        }
        rebuilt++;
        extent.isBeingRebuilt = false;
        rebuild(extent);
    }

    /** Returns the number of replicas on chunks that are known to be lost. */
    long missing() {
        return extents.stream()
                .flatMapToInt(extent -> Arrays.stream(extent.chunks))
                .filter(lost::contains)
                .count();
    }

    /** Returns the number of replicas on the given chunks, whether or not they are known to be lost. */
    long replicasOn(final Set<Integer> chunks) {
        return extents.stream()
                .flatMapToInt(extent -> Arrays.stream(extent.chunks))
                .filter(chunks::contains)
                .count();
    }

    int lostChunks() {
        return lost.size();
    }

    long rebuilt() {
        return rebuilt;
    }

    void forEachReplica(final IntConsumer chunk) {
        extents.forEach(extent -> Arrays.stream(extent.chunks).forEach(chunk));
    }

    void report() {
        client.reportSpace();
    }

    boolean isSettled() {
        return client.isReady()
                && client.protocol().requestsInFlight() == 0
                && !client.protocol().isReporting();
    }

    @Override
    public void close() {
        client.close();
    }
}
