package io.stowage.engine;

import io.stowage.codecs.*;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** A test engine with one method for each common command and query. */
class EngineFixture extends LoggedEngine {
    static final long MIB = 1L << 20;
    static final long GIB = 1L << 30;
    static final long EXTENT = 256 * MIB;

    /** The number of replicas that space reports declare as local, by chunk ID. */
    final Map<Integer, Integer> localSegments = new HashMap<>();

    EngineFixture() {
        this(Limits.small());
    }

    EngineFixture(final Limits limits) {
        super(limits);
    }

    EngineFixture(final int level) {
        this(Limits.small(), level);
    }

    EngineFixture(final Limits limits, final int level) {
        super(limits, level);
    }

    ResultCode registerNode(final String ip, final String name, final String zone, final String rack) {
        return registerNode(ip, name, zone, rack, Role.OPERATOR, 0);
    }

    ResultCode registerNode(
            final String ip,
            final String name,
            final String zone,
            final String rack,
            final Role role,
            final int sender) {
        return local.registerNode(sender(role, sender, 0), IpAddresses.parse(ip), name, zone, rack, "");
    }

    int node() {
        return (int) local.reply(new RegisterNodeReplyDecoder()).node();
    }

    ResultCode registerChunk(final String ip, final int port) {
        return registerChunk(ip, port, Role.OPERATOR, 0, 0);
    }

    ResultCode registerChunk(
            final String ip, final int port, final Role role, final int sender, final long incarnation) {
        return local.registerChunk(sender(role, sender, incarnation), IpAddresses.parse(ip), port, "", 0, 0);
    }

    int chunk() {
        return (int) local.reply(new RegisterChunkReplyDecoder()).chunk();
    }

    /**
     * Adds a healthy chunk on its own node in its own rack, and returns its ID. {@code number} determines the node's
     * name, address, rack and zone.
     */
    int healthyChunk(final int number, final long capacityBytes) {
        final String ip = "10.0." + number / 250 + "." + (number % 250 + 1);
        registerNode(ip, "n" + number, "z" + number % 4, "r" + number);
        registerChunk(ip, 10_000);
        final int chunk = chunk();
        keepAlive(chunk, 1, -1, capacityBytes, 0);
        return chunk;
    }

    ResultCode keepAlive(
            final int chunk, final long incarnation, final long fence, final long total, final long thinUsed) {
        final KeepAliveWriter alive = local.keepAlive(sender(Role.CHUNK, chunk, incarnation), fence);
        alive.tier(Tier.CAPACITY, total).thinUsedNormal(thinUsed);
        return local.submit(alive.encodedLength());
    }

    ResultCode connectEm(final int em, final long incarnation) {
        return local.connectEm(em(em, incarnation));
    }

    ResultCode removeEm(final int em) {
        return local.removeEm(operator(), em);
    }

    ResultCode reserve(
            final int em, final long version, final Provision provision, final int replicas, final int extents) {
        return reserve(em, 1, version, provision, replicas, extents, false);
    }

    ResultCode reserve(
            final int em,
            final long incarnation,
            final long version,
            final Provision provision,
            final int replicas,
            final int extents,
            final boolean partial) {
        final ReserveForAllocationWriter allocation = local.allocation(em(em, incarnation), version);
        allocation
                .item(capacityClass(provision))
                .extents(extents)
                .replicas((short) replicas)
                .partial(partial ? BooleanType.TRUE : BooleanType.FALSE);
        return local.submit(adaptFrame(local.buffer(), allocation.encodedLength()));
    }

    ReserveForAllocationReplyDecoder.ItemsDecoder grantedItem() {
        return local.reply(new ReserveForAllocationReplyDecoder()).items().next();
    }

    List<Integer> grantedChunks() {
        final List<Integer> granted = new ArrayList<>();
        grantedItem().chunks().forEach(each -> granted.add((int) each.chunk()));
        return granted;
    }

    ResultCode free(
            final int em, final long version, final Provision provision, final long bytes, final int... chunks) {
        final FreeWriter free = local.free(em(em, 1), false, version, capacityClass(provision), bytes);
        for (final int chunk : chunks) {
            free.chunk(chunk);
        }
        return local.submit(free.encodedLength());
    }

    record Row(int chunk, Provision provision, int segments, long bytes) {}

    ResultCode report(final int em, final long version, final Row... rows) {
        final ResultCode begun = reportBegin(em, version);
        if (begun != ResultCode.OK) {
            return begun;
        }
        reportRows(em, version, rows);
        return reportEnd(em, version, rows.length, checksum(rows));
    }

    ResultCode reportBegin(final int em, final long version) {
        return local.reportBegin(em(em, 1), version);
    }

    ResultCode reportRows(final int em, final long version, final Row... rows) {
        final SpaceRowsWriter rowsOfSpace = local.reportRows(em(em, 1), version);
        for (final Row row : rows) {
            rowsOfSpace.row(row.chunk, capacityClass(row.provision), row.segments, row.bytes, 0, 0);
            rowsOfSpace.localBytes(localSegments.getOrDefault(row.chunk, 0) * EXTENT);
        }
        return local.submit(adaptFrame(local.buffer(), rowsOfSpace.encodedLength()));
    }

    /**
     * Returns {@code length} unchanged. A subclass can override this to rewrite an allocation request or report rows in
     * {@code buffer} as an older client would send them, and return the new length.
     */
    int adaptFrame(final UnsafeBuffer buffer, final int length) {
        return length;
    }

    ResultCode reportEnd(final int em, final long version, final int rowCount, final long checksum) {
        return reportEnd(em, version, rowCount, checksum, 0);
    }

    /**
     * Sends the last message of a space report. Bit w of {@code widths} is set if there are extents of w segments.
     * Below feature level 3, the frame omits that field like a client of that release, so that log positions match.
     */
    ResultCode reportEnd(final int em, final long version, final int rowCount, final long checksum, final long widths) {
        return send(buffer -> {
            final ReportSpaceEndEncoder encoder = Blank.message(new ReportSpaceEndEncoder(), buffer, headerEncoder);
            header(encoder.header(), Role.EXTENT_MANAGER, em, 1);
            encoder.version(version).checksum(checksum).rowCount(rowCount).widths(widths);
            if (engine.level() >= FeatureLevel.V0_3) {
                return encoder.encodedLength();
            }
            headerEncoder
                    .blockLength(ReportSpaceEndEncoder.widthsEncodingOffset())
                    .version(FeatureLevel.V0_2);
            return ReportSpaceEndEncoder.widthsEncodingOffset();
        });
    }

    record Change(int chunk, Provision provision, int segments, long bytes, int rxSegments, long rxBytes) {}

    ResultCode delta(final int em, final long version, final Change... changes) {
        final SpaceRowsWriter rowsOfSpace = local.delta(em(em, 1), version);
        for (final Change change : changes) {
            rowsOfSpace.row(
                    change.chunk,
                    capacityClass(change.provision),
                    change.segments,
                    change.bytes,
                    change.rxSegments,
                    change.rxBytes);
        }
        return local.submit(rowsOfSpace.encodedLength());
    }

    ResultCode reposition(
            final int em,
            final long version,
            final RepositionKind kind,
            final Provision provision,
            final int replace,
            final int... sources) {
        final ReserveForRepositionWriter reposition = local.reposition(em(em, 1), version, kind);
        reposition.item(capacityClass(provision), replace).replicas((short) 3).redundancyLeft((short) 1);
        for (final int source : sources) {
            reposition.source(source);
        }
        return local.submit(reposition.encodedLength());
    }

    ReserveForRepositionReplyDecoder.ItemsDecoder repositioned() {
        return local.reply(new ReserveForRepositionReplyDecoder()).items().next();
    }

    ResultCode freeReposition(final int em, final long version, final long bytes, final int chunk) {
        final FreeWriter free = local.free(em(em, 1), true, version, 0, bytes);
        free.chunk(chunk);
        return local.submit(free.encodedLength());
    }

    /** Returns the space class with the given provision, the {@code CAPACITY} tier and normal priority. */
    private static int capacityClass(final Provision provision) {
        return SpaceClasses.of(Tier.CAPACITY, provision, Priority.NORMAL);
    }

    static long checksum(final Row... rows) {
        long sum = 0;
        for (final Row row : rows) {
            sum += ReportChecksum.ofRow(row.chunk, capacityClass(row.provision), row.segments, row.bytes, 0, 0);
        }
        return sum;
    }

    ResultCode setConfig(final ConfigKey key, final long value) {
        return local.configure(operator(), key, value);
    }

    ResultCode setConfig(final int pool, final ConfigKey key, final long value) {
        return local.configure(operator(), pool, key, value);
    }

    ResultCode resetOverride(final int pool, final ConfigKey key) {
        return local.resetOverride(operator(), pool, key);
    }

    ResultCode sendChunkCommand(final int templateId, final int chunk) {
        return send(buffer -> {
            final RemoveChunkEncoder encoder = Blank.message(new RemoveChunkEncoder(), buffer, headerEncoder);
            header(encoder.header(), Role.OPERATOR, 0, 0);
            encoder.chunk(chunk);
            headerEncoder.wrap(buffer, 0).templateId(templateId);
            if (templateId == CompleteRemovalEncoder.TEMPLATE_ID) {
                headerEncoder.blockLength(CompleteRemovalEncoder.BLOCK_LENGTH);
                buffer.putByte(
                        MessageHeaderEncoder.ENCODED_LENGTH + CompleteRemovalEncoder.removeNodeEncodingOffset(),
                        (byte) 0);
                return CompleteRemovalEncoder.BLOCK_LENGTH;
            }
            return encoder.encodedLength();
        });
    }

    ResultCode maintenance(final int node, final boolean on) {
        return local.maintenance(operator(), node, on);
    }

    /** Queries the space of a chunk's {@code CAPACITY} tier. */
    SpaceReplyDecoder.RowsDecoder space(final int chunk) {
        local.submit(local.spaceQuery(operator(), chunk).encodedLength());
        return local.reply(new SpaceReplyDecoder()).rows().next();
    }

    StatusReplyDecoder status() {
        local.submit(local.begin(new StatusQueryEncoder(), operator()).encodedLength());
        return local.reply(new StatusReplyDecoder());
    }
}
