package io.stowage.engine;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.MoveNodeEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SpreadQueryEncoder;
import io.stowage.codecs.SpreadReplyDecoder;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.engine.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An engine fixture with three racks of two nodes, each with one chunk. Nodes and chunks have the IDs 1 to 6. One
 * extent manager has three-replica extents on all of them.
 */
final class SafetyFixture extends EngineFixture {
    static final int EM = 1;

    SafetyFixture() {
        this(FeatureLevel.NEWEST);
    }

    SafetyFixture(final int level) {
        super(level);
        setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        setConfig(ConfigKey.TICK_GAP_MS, 3_600_000);
        setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 0);
        for (int node = 1; node <= 6; node++) {
            addChunk(node, "r" + (node + 1) / 2);
        }
        connectEm(EM, 1);
        reportSegments(1, 10, 10, 10, 10, 10, 10);
    }

    void addChunk(final int node, final String rack) {
        registerNode("10.0.0." + node, "n" + node, "z", rack);
        registerChunk("10.0.0." + node, 10_000 + (int) status().chunks());
        keepAlive(chunk(), 1, -1, 100 * EXTENT, 0);
    }

    /** Sends a space report with the given segment counts for chunks 1, 2 and so on. */
    void reportSegments(final long version, final int... segments) {
        final Row[] rows = IntStream.range(0, segments.length)
                .filter(i -> segments[i] > 0)
                .mapToObj(i -> new Row(i + 1, Provision.THICK, segments[i], segments[i] * EXTENT))
                .toArray(Row[]::new);
        reportBegin(EM, version);
        reportRows(EM, version, rows);
        local.require(reportEnd(EM, version, rows.length, checksum(rows), 1 << 3));
    }

    ChunksReplyDecoder chunks() {
        local.submit(local.begin(new ChunksQueryEncoder(), operator()).encodedLength());
        return local.reply(new ChunksReplyDecoder());
    }

    List<Integer> unexplainedChunks() {
        final List<Integer> chunks = new ArrayList<>();
        for (final ChunksReplyDecoder.RowsDecoder row : chunks().rows()) {
            if (row.unexplainedEm() != 0) {
                chunks.add((int) row.chunk());
            }
        }
        return chunks;
    }

    long safetyVersion() {
        return chunks().safetyVersion();
    }

    void heartbeat(final int em, final Consumer<EmHeartbeatEncoder> fields) {
        final EmHeartbeatEncoder heartbeat =
                local.begin(new EmHeartbeatEncoder(), em(em, 1)).takesMoves(BooleanType.TRUE);
        fields.accept(heartbeat);
        heartbeat.quotasCount(0);
        heartbeat.unusableCount(0);
        local.require(local.submit(heartbeat.encodedLength()));
    }

    /**
     * Reports that twenty extents survive two node failures.
     *
     * @param safetyVersion the version of the cluster state on which the report is based.
     * @param unreadable the number of extents that would become unreadable, reported for each of the first two checks
     *     of whether nodes may stop.
     * @param fields sets further fields of the report's row.
     */
    ResultCode reportSpread(
            final long safetyVersion, final int unreadable, final Consumer<ReportSpreadEncoder.RowsEncoder> fields) {
        local.buffer().setMemory(0, 1_024, (byte) 0);
        final ReportSpreadEncoder report =
                local.begin(new ReportSpreadEncoder(), em(EM, 1)).safetyVersion(safetyVersion);
        final ReportSpreadEncoder.RowsEncoder row = report.rowsCount(1).next();
        row.nodes().two(20);
        fields.accept(row);
        final ReportSpreadEncoder.ChecksEncoder checks = report.checksCount(2);
        checks.next().check((short) 0).unreadable(unreadable);
        checks.next().check((short) 1).unreadable(unreadable);
        return local.submit(report.encodedLength());
    }

    void reportSpread(final Consumer<ReportSpreadEncoder.RowsEncoder> fields) {
        local.require(reportSpread(safetyVersion(), 0, fields));
    }

    SpreadReplyDecoder.RowsDecoder spread() {
        local.require(
                local.submit(local.begin(new SpreadQueryEncoder(), operator()).encodedLength()));
        return local.reply(new SpreadReplyDecoder()).rows().next();
    }

    void moveNode(final int node, final String zone, final String rack) {
        local.require(local.submit(local.begin(new MoveNodeEncoder(), operator())
                .node(node)
                .zone(zone)
                .rack(rack)
                .encodedLength()));
    }

    /** Returns the listed faults, each as its kind, subject, expected and found values, and text. */
    List<String> faults() {
        query(_ -> local.begin(new TroublesQueryEncoder(), operator()).encodedLength());
        final List<String> faults = new ArrayList<>();
        local.reply(new TroublesReplyDecoder())
                .rows()
                .forEach(row -> faults.add("%s %d %d %d %s"
                        .formatted(row.kind(), row.subject(), row.expected(), row.found(), row.text())
                        .strip()));
        return faults;
    }

    /** Replaces the state with its own snapshot, and closes all sessions, as a restart does. */
    void restartFromSnapshot() {
        final byte[] snapshot = SnapshotFormatTest.takeSnapshot(engine);
        engine.load(new UnsafeBuffer(snapshot), 0, snapshot.length);
        sessionClosed(0);
    }
}
