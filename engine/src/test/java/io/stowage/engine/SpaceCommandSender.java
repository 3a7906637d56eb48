package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.*;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SegmentRowsWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.model.space.Amount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Sends space commands that {@link EngineFixture} has no method for: in any space class, with several items, or with
 * invalid fields.
 */
final class SpaceCommandSender {
    /** The key of a space row. */
    record SpaceKey(int chunk, int spaceClass) {}

    final EngineFixture fixture;
    private final LocalEngine local;

    SpaceCommandSender(final EngineFixture fixture) {
        this.fixture = fixture;
        local = fixture.local;
    }

    /**
     * An item of an allocation or reposition request. Fields are not validated, so that tests can send invalid values.
     */
    static final class Item {
        int spaceClass;
        int replicas = 1;
        int data;
        int parity;
        long extents = 1;
        long bytes;
        int prefer;
        int preferZone;
        int pool;
        Purpose purpose = Purpose.NEW;
        boolean partial;
        boolean strict;
        int[] exclude = {};
        int[] existing = {};
        int replace;
        int badField = -1;

        Item(final int spaceClass) {
            this.spaceClass = spaceClass;
        }
    }

    ResultCode reserve(final int em, final long incarnation, final long version, final Item... items) {
        final ReserveForAllocationWriter allocation = local.allocation(fixture.em(em, incarnation), version);
        for (final Item item : items) {
            allocation
                    .item(item.spaceClass)
                    .extents(item.extents)
                    .segmentBytes(item.bytes)
                    .prefer(item.prefer)
                    .preferZone(item.preferZone)
                    .pool(item.pool)
                    .replicas((short) item.replicas)
                    .ecData((short) item.data)
                    .ecParity((short) item.parity)
                    .purpose(item.purpose)
                    .partial(item.partial ? BooleanType.TRUE : BooleanType.FALSE)
                    .strictSpread(item.strict ? BooleanType.TRUE : BooleanType.FALSE);
            corrupt(allocation.itemOffset(), item.badField);
            Arrays.stream(item.exclude).forEach(allocation::exclude);
            Arrays.stream(item.existing).forEach(allocation::existing);
        }
        return local.submit(allocation.encodedLength());
    }

    /** Writes an invalid enum value at {@code offset + badField}, unless {@code badField} is negative. */
    private void corrupt(final int offset, final int badField) {
        if (badField >= 0) {
            local.buffer().putByte(offset + badField, (byte) 9);
        }
    }

    /** One item of an allocation reply. */
    record Granted(
            ResultCode result, long bytes, long extents, int segmentsPerExtent, List<Integer> chunks, int registered) {}

    List<Granted> granted() {
        final List<Granted> granted = new ArrayList<>();
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder item : new ReserveForAllocationReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .items()) {
            final long bytes = item.segmentBytes();
            final long extents = item.extents();
            final int registered = (int) item.funnel().registered();
            final int perExtent = item.segmentsPerExtent();
            final ResultCode result = item.result();
            final List<Integer> chunks = new ArrayList<>();
            item.chunks().forEach(each -> chunks.add((int) each.chunk()));
            granted.add(new Granted(result, bytes, extents, perExtent, chunks, registered));
        }
        return granted;
    }

    ResultCode reposition(
            final int em, final long incarnation, final long version, final RepositionKind kind, final Item... items) {
        final ReserveForRepositionWriter reposition = local.reposition(fixture.em(em, incarnation), version, kind);
        for (final Item item : items) {
            reposition
                    .item(item.spaceClass, item.replace)
                    .segmentBytes(item.bytes)
                    .prefer(item.prefer)
                    .replicas((short) item.replicas)
                    .ecData((short) item.data)
                    .ecParity((short) item.parity)
                    .redundancyLeft((short) 1)
                    .preferZone(item.preferZone);
            corrupt(reposition.itemOffset(), item.badField);
            Arrays.stream(item.existing).forEach(reposition::source);
            Arrays.stream(item.exclude).forEach(reposition::exclude);
        }
        return local.submit(reposition.encodedLength());
    }

    /** The reply to a request to move or rebuild one segment. */
    record Moved(ResultCode result, long bytes, int source, int destination, List<Integer> ranked, int registered) {}

    List<Moved> moved() {
        final List<Moved> moved = new ArrayList<>();
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder item : new ReserveForRepositionReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .items()) {
            final long bytes = item.segmentBytes();
            final int source = (int) item.source();
            final int destination = (int) item.destination();
            final int registered = (int) item.funnel().registered();
            final ResultCode result = item.result();
            final List<Integer> ranked = new ArrayList<>();
            item.ranked().forEach(each -> ranked.add((int) each.chunk()));
            moved.add(new Moved(result, bytes, source, destination, ranked, registered));
        }
        return moved;
    }

    ResultCode free(
            final int em,
            final long incarnation,
            final long version,
            final int spaceClass,
            final long bytes,
            final List<Integer> chunks) {
        return free(em, incarnation, version, spaceClass, bytes, chunks, -1);
    }

    /** Frees reserved segments, corrupting the field at offset {@code badField} unless that is negative. */
    ResultCode free(
            final int em,
            final long incarnation,
            final long version,
            final int spaceClass,
            final long bytes,
            final List<Integer> chunks,
            final int badField) {
        final FreeWriter free = local.free(fixture.em(em, incarnation), false, version, spaceClass, bytes);
        corrupt(MessageHeaderEncoder.ENCODED_LENGTH, badField);
        chunks.forEach(free::chunk);
        return local.submit(free.encodedLength());
    }

    ResultCode freeRx(
            final int em,
            final long incarnation,
            final long version,
            final int spaceClass,
            final long bytes,
            final List<Integer> chunks) {
        final FreeWriter free = local.free(fixture.em(em, incarnation), true, version, spaceClass, bytes);
        chunks.forEach(free::chunk);
        return local.submit(free.encodedLength());
    }

    ResultCode begin(final int em, final long incarnation, final long version) {
        return local.reportBegin(fixture.em(em, incarnation), version);
    }

    private ResultCode sendRows(
            final boolean isDelta,
            final int em,
            final long incarnation,
            final long version,
            final List<Map.Entry<SpaceKey, Amount>> rows,
            final int badField) {
        final Sender sender = fixture.em(em, incarnation);
        final SpaceRowsWriter rowsOfSpace = isDelta ? local.delta(sender, version) : local.reportRows(sender, version);
        rows.forEach(row -> {
            final SpaceKey place = row.getKey();
            final Amount amount = row.getValue();
            rowsOfSpace.row(
                    place.chunk(),
                    place.spaceClass(),
                    amount.segments(),
                    amount.bytes(),
                    amount.rxSegments(),
                    amount.rxBytes());
            corrupt(rowsOfSpace.rowOffset(), badField);
        });
        return local.submit(rowsOfSpace.encodedLength());
    }

    ResultCode rows(
            final int em,
            final long incarnation,
            final long version,
            final List<Map.Entry<SpaceKey, Amount>> rows,
            final int badField) {
        return sendRows(false, em, incarnation, version, rows, badField);
    }

    ResultCode end(final int em, final long incarnation, final long version, final int rowCount, final long checksum) {
        return local.reportEnd(fixture.em(em, incarnation), version, rowCount, checksum);
    }

    static long checksum(final List<Map.Entry<SpaceKey, Amount>> rows) {
        long sum = 0;
        for (final Map.Entry<SpaceKey, Amount> row : rows) {
            sum += ReportChecksum.ofRow(
                    row.getKey().chunk(),
                    row.getKey().spaceClass(),
                    row.getValue().segments(),
                    row.getValue().bytes(),
                    row.getValue().rxSegments(),
                    row.getValue().rxBytes());
        }
        return sum;
    }

    ReportSpaceReplyDecoder reportReply() {
        return new ReportSpaceReplyDecoder().wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder);
    }

    ResultCode delta(
            final int em,
            final long incarnation,
            final long version,
            final List<Map.Entry<SpaceKey, Amount>> changes,
            final int badField) {
        return sendRows(true, em, incarnation, version, changes, badField);
    }

    /** Sends an {@code UpdateProvision} that converts thick segments to thin. */
    ResultCode becomeThin(
            final int em,
            final long incarnation,
            final long version,
            final List<Map.Entry<SpaceKey, Amount>> rows,
            final int badField) {
        return sendSegments(false, em, incarnation, version, rows, badField);
    }

    ResultCode removeExtents(
            final int em,
            final long incarnation,
            final long version,
            final List<Map.Entry<SpaceKey, Amount>> rows,
            final int badField) {
        return sendSegments(true, em, incarnation, version, rows, badField);
    }

    private ResultCode sendSegments(
            final boolean isRemoval,
            final int em,
            final long incarnation,
            final long version,
            final List<Map.Entry<SpaceKey, Amount>> rows,
            final int badField) {
        final SegmentRowsWriter writer = local.segments(fixture.em(em, incarnation), isRemoval, version);
        for (final Map.Entry<SpaceKey, Amount> row : rows) {
            writer.row(
                    row.getKey().chunk(),
                    row.getKey().spaceClass(),
                    row.getValue().segments(),
                    row.getValue().bytes());
            corrupt(writer.rowOffset(), badField);
        }
        return local.submit(writer.encodedLength());
    }

    /**
     * Sends a chunk's keepalive.
     *
     * @param fence the log position that the chunk received before it measured its space.
     * @param running the number of rebuilds running on the chunk.
     * @param tiers for each tier: total and failed bytes, then the thin bytes used by normal and by prioritized data.
     */
    ResultCode keepAlive(final int chunk, final long fence, final int running, final Map<Integer, long[]> tiers) {
        final KeepAliveWriter alive = local.keepAlive(fixture.sender(Role.CHUNK, chunk, 1), fence);
        alive.fields().runningRecovers(running);
        tiers.forEach((tier, bytes) -> alive.tier(Tier.get(tier.shortValue()), bytes[0])
                .failed(bytes[1])
                .thinUsedNormal(bytes[2])
                .thinUsedPrioritized(bytes[3]));
        return local.submit(alive.encodedLength());
    }

    long fence() {
        return local.fence();
    }

    /** Asserts that the command is refused with the given result, reason and values, and leaves the state unchanged. */
    void assertRefused(
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found,
            final Supplier<ResultCode> command) {
        final long hash = fixture.engine.stateHash();
        assertThat(command.get()).isEqualTo(result);
        assertThat(fixture.reason()).isEqualTo(reason);
        assertThat(fixture.commandReply().expected()).isEqualTo(expected);
        assertThat(fixture.commandReply().found()).isEqualTo(found);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
    }
}
