package io.stowage.planner;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.LayoutRow;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.DiskGoneEncoder;
import io.stowage.codecs.LeaveOutOfBalanceEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.PoolReplyDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.common.text.Printable;
import io.stowage.common.text.ToolException;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Creates pools, nodes, chunks and their data in a sandbox, using the commands that operators, daemons and extent
 * managers would send. A refused command throws a {@link ToolException}.
 */
final class FleetBuilder {
    private static final long ALL_CAPABILITIES = -1L;
    private static final long SESSION_ID = 1;
    private static final int ROWS_PER_MESSAGE = 1_000;

    private final LocalEngine local;
    private final Sender operator;

    private final Map<Long, List<UsageRow>> usageByWidths = new TreeMap<>();

    /** The ID, node and address of a chunk in the simulated cluster. */
    record Chunk(int id, int node, IpAddresses.Words ip, int port) {
        static Chunk of(final ChunkRow row) {
            return new Chunk(row.chunk(), row.node(), IpAddresses.parse(row.ip()), row.port());
        }
    }

    private record UsageRow(int chunk, int spaceClass, long segments, long bytes) {}

    FleetBuilder(final Sandbox sandbox) {
        local = sandbox.local();
        operator = sandbox.operator();
    }

    /**
     * Returns a name that the engine accepts: printable and short enough. A truncated name ends in a hash of the full
     * name.
     */
    static String validName(final String name) {
        final String printable = Printable.of(name);
        if (printable.getBytes(StandardCharsets.UTF_8).length <= Protocol.MAX_NAME_LENGTH) {
            return printable;
        }
        final String hash = '~' + Integer.toHexString(name.hashCode());
        final CharBuffer cut = CharBuffer.wrap(printable);
        StandardCharsets.UTF_8
                .newEncoder()
                .encode(cut, ByteBuffer.allocate(Protocol.MAX_NAME_LENGTH - hash.length()), true);
        return printable.substring(0, cut.position()) + hash;
    }

    void setting(final ConfigKey key, final long value) {
        require(local.configure(operator, key, value), "setting " + key);
    }

    /** Gives the pool with this ID its own value of a setting. */
    void override(final int pool, final ConfigKey key, final long value) {
        require(local.configure(operator, pool, key, value), "setting " + key);
    }

    /** Makes a layout count as in use in a tier of the pool with this ID, as if such an extent had been granted. */
    void layout(final int pool, final Tier tier, final LayoutRow layout) {
        local.engine().assumeLayout(pool, tier, layout.width(), layout.tolerance());
    }

    /** Creates a pool, unless it exists, and returns its ID. */
    int pool(final String name) {
        require(
                local.submit(local.begin(new CreatePoolEncoder(), operator)
                        .name(name)
                        .encodedLength()),
                "pool " + name);
        return (int) local.reply(new PoolReplyDecoder()).pool();
    }

    void node(final IpAddresses.Words ip, final String name, final String zone, final String rack, final String brick) {
        require(local.registerNode(operator, ip, name, zone, rack, brick), "node " + name);
    }

    /**
     * Registers a chunk, which accepts no data until {@link #keepAlive} is called.
     *
     * @param id the chunk's ID in the original cluster, or 0 to assign the next free ID.
     */
    Chunk chunk(final int id, final IpAddresses.Words ip, final int port, final String pool) {
        require(
                local.registerChunk(new Sender(Role.OPERATOR, id, 0, SESSION_ID), ip, port, pool, 0, ALL_CAPABILITIES),
                "a chunk of pool " + pool);
        final RegisterChunkReplyDecoder reply = local.reply(new RegisterChunkReplyDecoder());
        return new Chunk((int) reply.chunk(), (int) reply.node(), ip, port);
    }

    /** Sends a keepalive with the capacity of each tier, in bytes, and the chunk's warning flag. */
    void keepAlive(final Chunk chunk, final Map<Tier, Long> capacities, final boolean warns) {
        final KeepAliveWriter alive = local.keepAlive(daemon(chunk), -1);
        alive.fields().capabilities(ALL_CAPABILITIES).warning(warns ? BooleanType.TRUE : BooleanType.FALSE);
        capacities.forEach(alive::tier);
        require(local.submit(alive.encodedLength()), chunk);
    }

    /** Makes a chunk LOST. Its node must not be in maintenance. */
    void lose(final Chunk chunk) {
        final DiskGoneEncoder gone = local.begin(new DiskGoneEncoder(), daemon(chunk));
        gone.ip().high(chunk.ip().high()).low(chunk.ip().low());
        require(local.submit(gone.port(chunk.port()).encodedLength()), chunk);
    }

    /**
     * Makes a chunk DISCONNECTED without waiting for a timeout, by reporting its disk as gone while its node is in
     * maintenance.
     */
    void disconnect(final Chunk chunk) {
        maintenance(chunk.node(), true);
        lose(chunk);
        maintenance(chunk.node(), false);
    }

    void maintenance(final int node, final boolean on) {
        require(local.maintenance(operator, node, on), "the maintenance of node " + node);
    }

    void isolate(final Chunk chunk) {
        require(local.isolate(operator, chunk.id(), true), chunk);
    }

    void excludeFromBalance(final Chunk chunk) {
        final LeaveOutOfBalanceEncoder command = local.begin(new LeaveOutOfBalanceEncoder(), operator);
        require(local.submit(command.chunk(chunk.id()).on(BooleanType.TRUE).encodedLength()), chunk);
    }

    /** Makes a chunk REMOVING. The engine never refuses this for lack of free space. */
    void drain(final Chunk chunk) {
        require(local.removeChunk(operator, chunk.id()), chunk);
    }

    /**
     * Records thick-provisioned data on a chunk, to be sent by {@link #report}.
     *
     * @param widths a bit set in which bit w means that the pool has extents of w replicas or shards; 0 if unknown.
     */
    void addUsage(
            final Chunk chunk,
            final Tier tier,
            final Priority priority,
            final long segments,
            final long bytes,
            final long widths) {
        if (bytes > 0) {
            usageByWidths
                    .computeIfAbsent(widths, first -> new ArrayList<>())
                    .add(new UsageRow(chunk.id(), SpaceClass.of(tier, Provision.THICK, priority), segments, bytes));
        }
    }

    /**
     * Reports all usage recorded by {@link #addUsage} to the engine; call it only once. A report states one set of
     * extent widths (segments per extent), so each distinct set is sent by its own simulated extent manager, numbered
     * from 1.
     */
    void report() {
        report(1);
    }

    /**
     * Reports all usage recorded by {@link #addUsage} to the engine, numbering the simulated extent managers from
     * {@code firstId} because lower IDs have already reported.
     */
    void report(final int firstId) {
        int id = firstId;
        for (final Map.Entry<Long, List<UsageRow>> each : usageByWidths.entrySet()) {
            report(new Sender(Role.EXTENT_MANAGER, id++, 1, SESSION_ID), each.getValue(), each.getKey());
        }
    }

    private void report(final Sender em, final List<UsageRow> usage, final long widths) {
        final String what = "the report of what the disks hold";
        require(local.connectEm(em), what);
        require(local.reportBegin(em, 1), what);
        long checksum = 0;
        for (int from = 0; from < usage.size(); from += ROWS_PER_MESSAGE) {
            final SpaceRowsWriter rows = local.reportRows(em, 1);
            for (final UsageRow row : usage.subList(from, Math.min(usage.size(), from + ROWS_PER_MESSAGE))) {
                checksum += rows.row(row.chunk(), row.spaceClass(), row.segments(), row.bytes(), 0, 0);
            }
            require(local.submit(rows.encodedLength()), what);
        }
        final ReportSpaceEndEncoder end = local.begin(new ReportSpaceEndEncoder(), em)
                .version(1)
                .checksum(checksum)
                .rowCount(usage.size())
                .widths(widths);
        require(local.submit(end.encodedLength()), what);
    }

    private static Sender daemon(final Chunk chunk) {
        return new Sender(Role.CHUNK, chunk.id(), 1, SESSION_ID);
    }

    private void require(final ResultCode result, final Chunk chunk) {
        if (result != ResultCode.OK) {
            require(result, "chunk " + chunk.id());
        }
    }

    private void require(final ResultCode result, final String what) {
        if (result != ResultCode.OK) {
            final ReplyHeaderDecoder reply =
                    new ReplyHeaderDecoder().wrap(local.reply(), MessageHeaderEncoder.ENCODED_LENGTH);
            throw new ToolException("the plan's engine refuses " + what + ": " + result + " / " + reply.reason());
        }
    }
}
