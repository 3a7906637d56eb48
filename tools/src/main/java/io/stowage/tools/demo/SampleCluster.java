package io.stowage.tools.demo;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.audit.AuditFrames;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.session.ClientOrigin;
import io.stowage.server.snapshot.LimitsFile;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiFunction;
import org.agrona.DirectBuffer;

/** A server with six nodes of four disks, on a simulated clock. It journals its entries as a real server does. */
final class SampleCluster implements LocalEngine.Observer, AutoCloseable {
    private static final int NODES = 6;
    private static final int NODES_PER_RACK = 2;
    private static final int DISKS_PER_NODE = 4;
    private static final int FIRST_PORT = 10_201;
    private static final long DISK_BYTES = 1L << 40;
    private static final int MAX_COMMAND_BYTES = 1 << 16;
    private static final long TICK_MS = 1_000;
    private static final long KEEPALIVE_INTERVAL_MS = 5_000;
    private static final long WORK_INTERVAL_MS = 10_000;
    private static final long RESTART_MS = 8_000;

    private final Journal journal;
    private final LocalEngine engine;
    private final HostEntryFrames hostFrames = new HostEntryFrames();
    private final AuditFrames auditFrames = new AuditFrames();
    private final List<SampleExtentManager> extentManagers = new ArrayList<>();

    /** The chunks that send keepalives, by their row in the engine, which is one less than their ID. */
    private final BitSet runningRows = new BitSet();

    private long lastSessionId;

    SampleCluster(final Path directory, final Instant start) {
        final Limits limits = Limits.small();
        LimitsFile.write(directory, limits);
        journal = Journal.open(new Journal.Context()
                .directory(directory)
                .syncLevel(SyncLevel.PROCESS)
                .cycleBytes(16 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(2 * MAX_COMMAND_BYTES)
                .reserveBytes(0)
                .minFreeBytes(0));
        engine = new LocalEngine(new Engine(limits), start.toEpochMilli())
                .observe(this)
                .start(0x5a3d_1e00_0000_4000L, 0x8000_0000_0000_0001L, 1);
        applyHostEntry(hostFrames.raiseLevel(
                FeatureLevel.NEWEST,
                FeatureLevel.release(FeatureLevel.NEWEST),
                new LoggedLimits(limits, MAX_COMMAND_BYTES, false)));
        for (int node = 1; node <= NODES; node++) {
            addNode(node);
        }
    }

    private void addNode(final int node) {
        final Sender agent = new Sender(Role.CHUNK, 0, 1, ++lastSessionId);
        final IpAddresses.Words ip = IpAddresses.parse("10.0.1." + node);
        engine.require(engine.registerNode(agent, ip, "n" + node, "z1", "r" + Math.ceilDiv(node, NODES_PER_RACK), ""));
        for (int disk = 0; disk < DISKS_PER_NODE; disk++) {
            engine.require(engine.registerChunk(agent, ip, FIRST_PORT + disk, "", DISK_BYTES, 0));
            startChunk(engine.registeredChunk());
        }
    }

    SampleExtentManager addExtentManager(final int id) {
        final SampleExtentManager added = new SampleExtentManager(engine, id);
        added.connect(++lastSessionId);
        extentManagers.add(added);
        return added;
    }

    void startChunk(final int chunk) {
        final KeepAliveWriter keepAlive = engine.keepAlive(new Sender(Role.CHUNK, chunk, 1, ++lastSessionId), -1);
        keepAlive.tier(Tier.CAPACITY, DISK_BYTES);
        engine.require(engine.submit(keepAlive.encodedLength()));
        runningRows.set(chunk - 1);
    }

    void stopChunk(final int chunk) {
        runningRows.clear(chunk - 1);
    }

    /** Sends one command in a session of a named operator. */
    void operate(final ClientOrigin operator, final BiFunction<LocalEngine, Sender, ResultCode> command) {
        final long sessionId = ++lastSessionId;
        final int length = auditFrames.client(sessionId, Role.OPERATOR, operator);
        engine.apply(HostEntryFrames.HOST_SESSION, auditFrames.buffer(), length);
        engine.require(command.apply(engine, new Sender(Role.OPERATOR, 0, 1, sessionId)));
        engine.closeSession(sessionId);
    }

    void restartServer() {
        engine.pass(RESTART_MS);
        engine.closeSession(HostEntryFrames.ALL_SESSIONS);
        runningRows.stream().forEach(row -> startChunk(row + 1));
        extentManagers.forEach(each -> each.connect(++lastSessionId));
    }

    /** Runs the cluster until its clock next shows this time, in UTC. */
    void runUntil(final LocalTime time) {
        while (!LocalTime.ofInstant(Instant.ofEpochMilli(engine.nowMs()), ZoneOffset.UTC)
                .equals(time)) {
            engine.tick(TICK_MS);
            if (engine.nowMs() % KEEPALIVE_INTERVAL_MS == 0) {
                final long[] words = runningRows.toLongArray();
                applyHostEntry(hostFrames.chunksHeard(words, words.length));
            }
            if (engine.nowMs() % WORK_INTERVAL_MS == 0) {
                extentManagers.forEach(SampleExtentManager::work);
            }
        }
    }

    long commands() {
        return engine.engine().commands();
    }

    private void applyHostEntry(final int length) {
        engine.apply(HostEntryFrames.HOST_SESSION, hostFrames.buffer(), length);
    }

    @Override
    public void onEntry(
            final long position,
            final long timestampMs,
            final long sessionId,
            final DirectBuffer frame,
            final int length) {
        final JournalAppender appender = journal.appender();
        appender.beginBatch(timestampMs);
        appender.append(sessionId, 0, frame, 0, length);
        appender.commit();
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (Engine.templateId(buffer, offset, length) != ChunkStateChangedDecoder.TEMPLATE_ID) {
            return;
        }
        final ChunkStateChangedDecoder changed =
                new ChunkStateChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        if (changed.health() == Health.LOST) {
            extentManagers.forEach(each -> each.evacuate((int) changed.chunk(), RepositionKind.RECOVER));
        } else if (changed.adminState() == AdminState.REMOVING) {
            extentManagers.forEach(each -> each.evacuate((int) changed.chunk(), RepositionKind.MIGRATE));
        }
    }

    @Override
    public void close() {
        engine.close();
        journal.close();
    }
}
