package io.stowage.bench.micro;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Coding;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Sessions;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SegmentRowsWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import java.util.Random;

/**
 * An engine in which 64 extent managers have each reported thick and thin usage on every chunk. Its operations send
 * commands without allocating, and throw on any refusal.
 */
final class SpaceFixture implements AutoCloseable {
    static final int EMS = 64;
    static final int THICK = SpaceClass.of(SpaceClass.CAPACITY, 0, 0);
    static final int THIN = SpaceClass.of(SpaceClass.CAPACITY, 1, 0);

    private static final long BYTES = Coding.EXTENT_BYTES;
    private static final long TIER_BYTES = 4L << 40;
    private static final int ROWS_PER_FRAGMENT = 512;
    private static final long SEED = 5707;
    private static final int SEGMENTS = 2;

    private final LocalEngine local;
    private final Sender[] ems = new Sender[EMS];
    private final long[] versions = new long[EMS];
    private final Sender[] senders;
    private final int[] order;
    private int turn;
    private int pass;
    private int reporter;

    SpaceFixture(final int chunkCount) {
        final FleetShape shape = new FleetShape(chunkCount);
        final int rows = 2 * EMS * chunkCount + 2;
        final Limits limits =
                new Limits(chunkCount, shape.limits().domains(), 1, chunkCount, EMS, rows, 2 * chunkCount, 1 << 16);
        local = BenchFleet.start(limits);
        final BenchFleet fleet = new BenchFleet(local);
        senders = new Sender[chunkCount];
        for (int i = 0; i < chunkCount; i++) {
            senders[i] = Sessions.chunk(fleet.register(shape, i, 0));
            keepAlive(i);
        }
        for (int em = 0; em < EMS; em++) {
            ems[em] = Sessions.extentManager(em + 1);
            local.require(local.connectEm(ems[em]));
            report(em);
        }
        order = shuffled(chunkCount * EMS);
    }

    private static int[] shuffled(final int length) {
        final Random random = new Random(SEED);
        final int[] order = new int[length];
        for (int i = 0; i < length; i++) {
            final int other = random.nextInt(i + 1);
            order[i] = order[other];
            order[other] = i;
        }
        return order;
    }

    /**
     * Returns the next (extent manager, chunk) pair, encoded as {@code chunkIndex * EMS + managerIndex}. It cycles
     * through the pairs in a fixed random order.
     */
    int next() {
        if (++turn == order.length) {
            turn = 0;
            pass++;
        }
        return order[turn];
    }

    private Sender em(final int pair) {
        return ems[pair % EMS];
    }

    private long version(final int pair) {
        return versions[pair % EMS];
    }

    private int chunkId(final int pair) {
        return senders[pair / EMS].id();
    }

    private void keepAlive(final int index) {
        final KeepAliveWriter alive = local.keepAlive(senders[index], -1);
        alive.tier(Tier.CAPACITY, TIER_BYTES);
        alive.tier(Tier.PERFORMANCE, TIER_BYTES);
        submit(alive.encodedLength());
    }

    /**
     * Reserves one segment for the extent manager and chunk that {@code pair} encodes. The request prefers that chunk,
     * so placement makes no random choice.
     */
    void reserve(final int pair, final int spaceClass) {
        final int chunk = chunkId(pair);
        final ReserveForAllocationWriter request = local.allocation(em(pair), version(pair));
        request.item(spaceClass).extents(1).prefer(chunk).replicas((short) 1).purpose(Purpose.NEW);
        submit(request.encodedLength());
        if (local.allocated().items().next().chunks().next().chunk() != chunk) {
            throw new IllegalStateException("chunk " + chunk + " was preferred but not chosen");
        }
    }

    void free(final int pair, final int spaceClass) {
        free(pair, false, spaceClass);
    }

    private void free(final int pair, final boolean isRx, final int spaceClass) {
        final FreeWriter free = local.free(em(pair), isRx, version(pair), spaceClass, BYTES);
        free.chunk(chunkId(pair));
        submit(free.encodedLength());
    }

    /** Reserves the destination of a segment move, for the extent manager and chunk that {@code pair} encodes. */
    void reposition(final int pair) {
        final int other = senders[(pair / EMS + 1) % senders.length].id();
        final ReserveForRepositionWriter request = local.reposition(em(pair), version(pair), RepositionKind.MIGRATE);
        request.item(THICK, other).prefer(chunkId(pair)).replicas((short) 3).redundancyLeft((short) 1);
        submit(request.encodedLength());
        if (local.repositioned().items().next().destination() != chunkId(pair)) {
            throw new IllegalStateException("chunk " + chunkId(pair) + " was preferred but not chosen");
        }
    }

    void freeRx(final int pair) {
        free(pair, true, THICK);
    }

    /**
     * Sends an incremental usage update for the next (extent manager, chunk) pair, which turns one incoming copy into a
     * stored segment. Every second cycle through the pairs reverses that.
     */
    void delta() {
        final int pair = next();
        final int sign = (pass & 1) == 0 ? 1 : -1;
        final SpaceRowsWriter rows = local.delta(em(pair), version(pair));
        rows.row(chunkId(pair), THICK, sign, sign * BYTES, -sign, -sign * BYTES);
        submit(rows.encodedLength());
    }

    void becomeThin(final int pair) {
        final SegmentRowsWriter rows = local.segments(em(pair), false, version(pair));
        rows.row(chunkId(pair), THICK, 1, BYTES);
        submit(rows.encodedLength());
    }

    void becomeThick(final int pair) {
        final SpaceRowsWriter rows = local.delta(em(pair), version(pair));
        rows.row(chunkId(pair), THIN, -1, -BYTES, 0, 0);
        rows.row(chunkId(pair), THICK, 1, BYTES, 0, 0);
        submit(rows.encodedLength());
    }

    /** Sends one extent manager's full space report, in which every entry differs from its previous report. */
    void report() {
        reporter = reporter + 1 == EMS ? 0 : reporter + 1;
        report(reporter);
    }

    private void report(final int em) {
        final int chunkCount = senders.length;
        final long version = ++versions[em];
        final int segments = SEGMENTS + (int) (version & 1);
        local.require(local.reportBegin(ems[em], version));
        long checksum = 0;
        for (int first = 0; first < chunkCount; first += ROWS_PER_FRAGMENT / 2) {
            final int end = Math.min(chunkCount, first + ROWS_PER_FRAGMENT / 2);
            final SpaceRowsWriter rows = local.reportRows(ems[em], version);
            for (int i = first; i < end; i++) {
                final int chunk = senders[i].id();
                checksum += rows.row(chunk, THICK, segments, segments * BYTES, 1, BYTES);
                checksum += rows.row(chunk, THIN, segments, segments * BYTES, 0, 0);
            }
            submit(rows.encodedLength());
        }
        local.require(local.reportEnd(ems[em], version, 2 * chunkCount, checksum));
    }

    Engine engine() {
        return local.engine();
    }

    private void submit(final int encodedLength) {
        local.require(local.submit(encodedLength));
    }

    @Override
    public void close() {
        local.close();
    }
}
