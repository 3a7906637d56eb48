package io.stowage.sim.tables;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.StopCheckTable;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One process of an extent manager without a keeper, like a simple program in C++ or over HTTPS. It trusts its table,
 * presents no identity, and never lists a disk.
 */
final class PlainManager {
    static final int REPLICAS = 3;
    private static final int SPACE_CLASS = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);

    /** A replica. Its number is unique, so a replica that returns to a chunk is another one. */
    record Replica(long number, long extent, int chunk) {}

    /** What outlives the processes. */
    static final class Store {
        final Set<Replica> disks = new LinkedHashSet<>();
        long lastNumber;
    }

    final Set<Replica> table;

    private final Store store;
    private final Sender sender;
    private LocalEngine server;
    private long version;

    PlainManager(final LocalEngine server, final Store store, final Collection<Replica> table, final Sender sender) {
        this.server = server;
        this.store = store;
        this.table = new LinkedHashSet<>(table);
        this.sender = sender;
        server.require(server.connectEm(sender));
        version = server.reply(new ConnectEmReplyDecoder()).lastVersion() + 1;
    }

    void onServerRestarted(final LocalEngine restarted) {
        server = restarted;
    }

    ResultCode allocate(final int extents) {
        final ReserveForAllocationWriter request = server.allocation(sender, version);
        request.item(SPACE_CLASS).extents(extents).replicas((short) REPLICAS);
        final ResultCode result = server.submit(request.encodedLength());
        if (result == ResultCode.OK) {
            final var chunks = server.allocated().items().next().chunks();
            while (chunks.hasNext()) {
                final long extent = store.lastNumber;
                for (int i = 0; i < REPLICAS; i++) {
                    write(extent, chunks.next().chunk());
                }
            }
        }
        return result;
    }

    void delete(final long extent) {
        replicasOf(extent).forEach(this::erase);
    }

    void moveAllFrom(final int chunk) {
        for (final Replica old : List.copyOf(table)) {
            if (old.chunk == chunk) {
                move(old);
            }
        }
    }

    private void move(final Replica old) {
        final ReserveForRepositionWriter request = server.reposition(sender, version, RepositionKind.MIGRATE);
        request.item(SPACE_CLASS, old.chunk).replicas((short) REPLICAS);
        replicasOf(old.extent).stream().filter(each -> !each.equals(old)).forEach(each -> request.source(each.chunk));
        if (server.submit(request.encodedLength()) == ResultCode.OK) {
            write(old.extent, server.repositioned().items().next().destination());
            erase(old);
        }
    }

    void report() {
        final Map<Integer, Long> segments = new TreeMap<>();
        table.forEach(replica -> segments.merge(replica.chunk, 1L, Long::sum));
        server.require(server.reportBegin(sender, ++version));
        final SpaceRowsWriter rows = server.reportRows(sender, version);
        long checksum = 0;
        for (final Map.Entry<Integer, Long> row : segments.entrySet()) {
            final int count = row.getValue().intValue();
            checksum += rows.row(row.getKey(), SPACE_CLASS, count, count * Cluster.MIB, 0, 0);
        }
        server.require(server.submit(rows.encodedLength()));
        server.require(server.reportEnd(sender, version, segments.size(), checksum));
    }

    /** Answers all stop checks with yes, which is true of its table as long as only one node stops. */
    void approveStops() {
        server.require(server.heartbeat(sender));
        final long safetyVersion = server.reply(new EmHeartbeatReplyDecoder()).safetyVersion();
        final ReportSpreadEncoder report =
                server.begin(new ReportSpreadEncoder(), sender).safetyVersion(safetyVersion);
        report.rowsCount(0);
        final ReportSpreadEncoder.ChecksEncoder checks = report.checksCount(StopCheckTable.CHECKS);
        for (short check = 0; check < StopCheckTable.CHECKS; check++) {
            checks.next().check(check).unreadable(0).unverified(0).lastCopy(0).example(0);
        }
        server.require(server.submit(report.encodedLength()));
    }

    private List<Replica> replicasOf(final long extent) {
        return table.stream().filter(each -> each.extent == extent).toList();
    }

    private void write(final long extent, final long chunk) {
        final Replica replica = new Replica(++store.lastNumber, extent, (int) chunk);
        store.disks.add(replica);
        table.add(replica);
    }

    private void erase(final Replica replica) {
        table.remove(replica);
        store.disks.remove(replica);
    }
}
