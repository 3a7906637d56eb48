package io.stowage.sim.simulation;

import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionClosedEncoder;
import io.stowage.codecs.StartAfreshEncoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.ScenarioTarget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * A simulated server that runs the real engine on a journal that can be backed up, restored and lost. It serves
 * {@code DiskSimulation} and {@code SafetySimulation}, and is not compared with the reference model.
 */
public final class RestorableServer implements ScenarioTarget, ReplySink {
    public static final int FIRST_EM = 1;
    public static final int EMS_MAX = 6;

    private static final Limits LIMITS = new Limits(64, 128, 2, 256, EMS_MAX, 512, 512, 512);
    private static final long HOST = 0;
    private static final long TICK_INTERVAL_NS = 500_000_000;
    private static final long EPOCH_2020_MS = 1_577_836_800_000L;

    /**
     * The downtime before a restore or a start without state. New chunk IDs then start at the current time in seconds,
     * so its seconds must exceed the number of chunks that a run registers.
     */
    private static final long OUTAGE_MS = 600_000;

    private record Backup(Journal journal, long hash, Set<Integer> removed) {}

    private final World world;
    private final Network network;
    private final DiskMistake mistake;
    private final BiConsumer<Connection, byte[]> accepted;
    private final EngineView view = new EngineView(frame -> call(HOST, frame));
    private final List<Backup> backups = new ArrayList<>();
    private final byte[] hostEntry = new byte[64];
    private final Set<Integer> removed = new HashSet<>();
    private Journal journal;
    private Engine engine;
    private byte[] reply = new byte[0];
    private List<EngineView.AddressRow> addresses = List.of();
    private Runnable afterTick = () -> {};
    private BiConsumer<byte[], byte[]> afterReply = (_, _) -> {};
    private long nextTickNs;

    public RestorableServer(
            final World world,
            final Network network,
            final DiskMistake mistake,
            final BiConsumer<Connection, byte[]> accepted) {
        this.world = world;
        this.network = network;
        this.mistake = mistake;
        this.accepted = accepted;
        journal = new Journal(LIMITS, mistake == DiskMistake.OLD_RULES ? FeatureLevel.V0_2 : FeatureLevel.NEWEST);
        engine = journal.fromZero();
        startCluster();
    }

    public Engine engine() {
        return engine;
    }

    /**
     * Returns each chunk's address and health according to the engine. The result is cached until the next log entry,
     * other than the keepalive of a chunk that is already alive.
     */
    public List<EngineView.AddressRow> addresses() {
        if (addresses.isEmpty()) {
            addresses = view.addresses();
        }
        return addresses;
    }

    public List<EngineView.SpaceRow> space() {
        return view.space();
    }

    /**
     * Returns the IDs of the removed chunks that the engine must know of. The caller adds to this set; a restore resets
     * it to that of the backup, and a loss of state clears it.
     */
    public Set<Integer> removed() {
        return removed;
    }

    public void afterTick(final Runnable action) {
        afterTick = action;
    }

    /** Sets the listener that receives each frame from a session together with its reply, whatever the result. */
    public void afterReply(final BiConsumer<byte[], byte[]> action) {
        afterReply = action;
    }

    /** Applies a tick if one is due, and processes the frames that have arrived. */
    public void poll() {
        if (world.nowNs() >= nextTickNs) {
            nextTickNs = world.nowNs() + TICK_INTERVAL_NS;
            append(entry(new TickEncoder()));
            afterTick.run();
        }
        for (final Connection session : network.connections()) {
            while (!session.toServer.isEmpty() && session.toServer.element().dueNs() <= world.nowNs()) {
                receive(session, session.toServer.remove().frame());
            }
            if (session.isCut() && session.toServer.isEmpty()) {
                append(entry(new SessionClosedEncoder()).sessionId(session.sessionId));
                network.forget(session);
            }
        }
    }

    public void snapshot() {
        journal.snapshot(engine);
    }

    public void backUp() {
        backups.add(new Backup(journal.copy(), engine.stateHash(), Set.copyOf(removed)));
    }

    public boolean hasBackups() {
        return !backups.isEmpty();
    }

    /** Restarts the server from its own journal, and checks that the state is unchanged. */
    public void restart() {
        open(engine.stateHash());
        closeSessions();
    }

    /**
     * Restarts the server from a random backup, after ten simulated minutes of downtime. The backup may have been
     * restored before, or come from a history that a later restore or state loss discarded.
     */
    public void restore() {
        world.advanceMs(OUTAGE_MS);
        final Backup copy = backups.get(world.below(backups.size()));
        journal = copy.journal.copy();
        removed.clear();
        removed.addAll(copy.removed);
        open(copy.hash);
        if (mistake != DiskMistake.COPY_UNNOTICED) {
            append(entry(new RaiseChunkIdsEncoder()).firstNewChunk(firstNewChunk()));
        }
        closeSessions();
    }

    /**
     * Discards the journal but not the backups, and starts the server with an empty state after ten simulated minutes
     * of downtime.
     */
    public void loseState() {
        world.advanceMs(OUTAGE_MS);
        journal.clear();
        removed.clear();
        engine.close();
        engine = journal.fromZero();
        startCluster();
        final StartAfreshEncoder afresh = entry(new StartAfreshEncoder()).firstNewChunk(firstNewChunk());
        afresh.emsCount(1).next().em(FIRST_EM);
        append(afresh);
        closeSessions();
    }

    /** Checks S6: replaying the whole log gives the current state, and so does a snapshot plus the rest of the log. */
    public void checkReplay() {
        final long hash = engine.stateHash();
        open(hash, true);
        if (journal.snapshots() > 0) {
            open(hash, false);
        }
    }

    @Override
    public DirectBuffer exchange(final MutableDirectBuffer frame, final int length) {
        final byte[] copy = new byte[length];
        frame.getBytes(0, copy);
        return new UnsafeBuffer(call(HOST, copy));
    }

    @Override
    public void tick(final long millis, final long stepMs) {
        throw new UnsupportedOperationException("only the simulation advances the clock");
    }

    @Override
    public long position() {
        return engine.position();
    }

    @Override
    public long timestampMs() {
        return world.timestampMs();
    }

    @Override
    public long clusterHigh() {
        return World.CLUSTER_HIGH;
    }

    @Override
    public long clusterLow() {
        return World.CLUSTER_LOW;
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        reply = new byte[length];
        buffer.getBytes(offset, reply);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        for (final Connection session : role == Role.EXTENT_MANAGER ? network.connections() : List.<Connection>of()) {
            if (session.role == role && (id == 0 || id == session.owner)) {
                final byte[] event = new byte[length];
                buffer.getBytes(offset, event);
                network.reply(session, event);
            }
        }
    }

    @Override
    public void close() {
        engine.close();
    }

    private void receive(final Connection session, final byte[] frame) {
        final List<EngineView.AddressRow> before = addresses;
        final byte[] answer = call(session.sessionId, frame);
        if (answer.length == 0) {
            return;
        }
        network.reply(session, answer);
        afterReply.accept(frame, answer);
        if (FrameFields.templateId(answer) == KeepAliveReplyDecoder.TEMPLATE_ID && FrameFields.isOk(answer)) {
            final int chunk = chunkOfKeepAlive(frame);
            if (before.stream().anyMatch(place -> place.chunk() == chunk && place.isAlive())) {
                addresses = before;
            }
        }
        if (FrameFields.isOk(answer)) {
            accepted.accept(session, frame);
        }
    }

    public static int chunkOfKeepAlive(final byte[] frame) {
        return (int) new KeepAliveDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder())
                .chunk();
    }

    private void open(final long hash) {
        open(hash, journal.snapshots() == 0 || world.chance(200));
    }

    private void open(final long hash, final boolean fromZero) {
        final Engine started = fromZero ? journal.fromZero() : journal.fromSnapshot(0);
        engine.close();
        engine = started;
        if (engine.stateHash() != hash) {
            throw new InvariantBroken(
                    "S6",
                    "position " + position() + ": another state from " + (fromZero ? "the whole log" : "a snapshot"));
        }
        engine.verify();
    }

    private void startCluster() {
        append(entry(new ClusterStartEncoder())
                .clusterHigh(clusterHigh())
                .clusterLow(clusterLow())
                .seed(world.between(1, Long.MAX_VALUE - 1)));
    }

    private void closeSessions() {
        network.forgetAll();
        append(entry(new SessionClosedEncoder()).sessionId(0));
    }

    /**
     * Returns the first ID for new chunks: the seconds since 2020. A real server adds a random offset, which has a
     * small chance of repeating IDs; that is not simulated.
     */
    private long firstNewChunk() {
        return (world.timestampMs() - EPOCH_2020_MS) / 1_000;
    }

    private <E extends MessageEncoderFlyweight> E entry(final E encoder) {
        return Blank.message(encoder, new UnsafeBuffer(hostEntry), new MessageHeaderEncoder());
    }

    private void append(final MessageEncoderFlyweight entry) {
        call(HOST, Arrays.copyOf(hostEntry, MessageHeaderEncoder.ENCODED_LENGTH + entry.encodedLength()));
    }

    private byte[] call(final long sessionId, final byte[] frame) {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        reply = new byte[0];
        if (Engine.isQuery(Engine.templateId(buffer, 0, frame.length))) {
            engine.onQuery(sessionId, buffer, 0, frame.length, this);
        } else {
            journal.append(LogPosition.after(position(), frame.length), timestampMs(), sessionId, buffer);
            journal.entries().getLast().applyTo(engine, this);
            addresses = List.of();
        }
        return reply;
    }
}
