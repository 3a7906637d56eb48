package io.stowage.sim.protocol;

import io.stowage.codecs.ChunksHeardEncoder;
import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionClosedDecoder;
import io.stowage.codecs.SessionClosedEncoder;
import io.stowage.codecs.StartAfreshDecoder;
import io.stowage.codecs.StartAfreshEncoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.log.LogEntry;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FenceCheck;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Journal;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.OperatorEffects;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The server of a {@code Simulation}. It journals each command, applies it to the real engine, checks the result
 * against the reference model, and replies.
 */
final class SimulatedServer implements AutoCloseable {

    private static final long HOST = 0;
    /** The shortest gap between entries that the engine can be configured to treat as a pause. */
    private static final long SHORTEST_PAUSE_MS = 100;

    private static final long TICK_INTERVAL_NS = 1_000_000_000;

    /** Receives each journaled command together with its reply. */
    interface Observer {
        void onEntry(long sessionId, byte[] frame, byte[] reply);
    }

    private final World world;
    private final Network network;
    private final Observer observer;
    private final SlotExpiryCheck expiry = new SlotExpiryCheck();
    private final List<Integer> expired = new ArrayList<>();
    private ReferenceModelCheck modelCheck;
    private final FenceCheck fences = new FenceCheck();
    private final MemberListCheck memberLists = new MemberListCheck();
    private final OperatorEffects effects;
    private final EngineView view = new EngineView(this::query);
    private StateLossCheck stateLoss = new StateLossCheck();
    private HeadroomInvariants headroom;
    private DiskHealthInvariant diskHealth;
    private final Journal journal = new Journal();
    private final ReplySink sink = new Collector();
    private final UnsafeBuffer hostEntry = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private Engine engine = new Engine(Limits.small(), FeatureLevel.NEWEST);
    private Map<Integer, EngineView.ChunkRow> chunks = Map.of();
    private Map<Integer, String> zones = Map.of();
    private byte @Nullable [] reply;
    private final BitSet unloggedKeepAlives = new BitSet();
    private long position;
    private long nextTickNs;
    private long lastEntryMs;
    private boolean mayHavePaused;
    private long ticks;
    private long grants;
    private long refusals;

    SimulatedServer(final World world, final Network network, final long placementSeed, final Observer observer) {
        this.world = world;
        this.network = network;
        this.observer = observer;
        modelCheck = new ReferenceModelCheck(world.touched);
        headroom = new HeadroomInvariants(view, modelCheck);
        diskHealth = new DiskHealthInvariant(world.seen);
        effects = new OperatorEffects(world, fences);
        start(placementSeed);
    }

    private void start(final long placementSeed) {
        final ClusterStartEncoder start = new ClusterStartEncoder().wrapAndApplyHeader(hostEntry, 0, messageHeader);
        start.clusterHigh(World.CLUSTER_HIGH).clusterLow(World.CLUSTER_LOW).seed(placementSeed);
        applyHostEntry(start.encodedLength());
        view.config().forEach(modelCheck.model()::configure);
    }

    /**
     * Discards the log and all snapshots, and restarts with an empty state that the clients must fill again.
     *
     * @param ems the number of extent managers whose reports the engine must await.
     * @param firstNewChunk the lowest ID for new chunks.
     */
    void loseState(final long placementSeed, final int ems, final int firstNewChunk) {
        network.forgetAll();
        unloggedKeepAlives.clear();
        engine.close();
        engine = new Engine(Limits.small(), FeatureLevel.NEWEST);
        position = 0;
        journal.clear();
        grants += modelCheck.grantCheck().grants();
        refusals += modelCheck.grantCheck().refusals();
        modelCheck = new ReferenceModelCheck(world.touched);
        headroom = new HeadroomInvariants(view, modelCheck);
        diskHealth = new DiskHealthInvariant(world.seen);
        fences.forgetAll();
        memberLists.forgetAll();
        stateLoss = new StateLossCheck();
        start(placementSeed);
        startAfresh(ems, firstNewChunk);
    }

    /**
     * Returns the number of segments granted for allocations, moves and rebuilds since the simulation began, including
     * those before a loss of state.
     */
    long grants() {
        return grants + modelCheck.grantCheck().grants();
    }

    /**
     * Returns the number of allocation, move and rebuild items refused with {@code NO_SPACE} or {@code NO_DOMAIN} since
     * the simulation began, including those before a loss of state.
     */
    long refusals() {
        return refusals + modelCheck.grantCheck().refusals();
    }

    Engine engine() {
        return engine;
    }

    EngineView view() {
        return view;
    }

    /**
     * Returns the unresponsive extent managers whose permits to run copies (slots) have expired since the previous
     * call.
     */
    List<Integer> takeExpired() {
        final List<Integer> taken = List.copyOf(expired);
        expired.clear();
        return taken;
    }

    ReferenceModelCheck modelCheck() {
        return modelCheck;
    }

    long position() {
        return position;
    }

    /** Returns all entries of the current log. */
    List<LogEntry> log() {
        return journal.entries();
    }

    /**
     * Appends and applies an entry from another log, with all the usual checks.
     *
     * @return the reply; empty for an entry written by the server itself.
     */
    byte[] replay(final LogEntry entry) {
        final byte[] frame = new byte[entry.frame().capacity()];
        entry.frame().getBytes(0, frame);
        if (entry.templateId() < ClusterStartEncoder.TEMPLATE_ID) {
            return apply(entry.sessionId(), frame);
        }
        append(entry.sessionId(), frame);
        chunks = Map.of();
        diskHealth.onHostEntry(frame, world.timestampMs(), this::chunks);
        if (entry.templateId() == StartAfreshEncoder.TEMPLATE_ID) {
            stateLoss.onStateLost(emsOf(entry));
        }
        if (closesAllSessions(entry)) {
            fences.forgetSessions();
        }
        return new byte[0];
    }

    private static Set<Integer> emsOf(final LogEntry startAfresh) {
        final Set<Integer> ems = new TreeSet<>();
        new StartAfreshDecoder()
                .wrapAndApplyHeader(startAfresh.frame(), 0, new MessageHeaderDecoder())
                .ems()
                .forEach(named -> ems.add((int) named.em()));
        return ems;
    }

    /**
     * Applies a tick if one is due, processes the frames that have arrived, and closes dropped sessions after a random
     * delay.
     */
    void poll() {
        tick();
        for (final Connection connection : network.connections()) {
            Connection.Packet head = connection.toServer.peek();
            while (head != null && head.dueNs() <= world.nowNs()) {
                connection.toServer.remove();
                receive(connection, head.frame());
                head = connection.toServer.peek();
            }
            if (connection.isCut() && connection.toServer.isEmpty() && world.chance(100)) {
                closeSession(connection.sessionId);
                network.forget(connection);
            }
        }
    }

    /** Executes an operator's command or query, bypassing the network, and returns the reply. */
    byte[] call(final byte[] frame) {
        return Engine.isQuery(templateId(frame)) ? query(frame) : apply(HOST, frame);
    }

    /** Returns the engine's chunks by ID. The result is cached until an entry may have changed it. */
    Map<Integer, EngineView.ChunkRow> chunks() {
        if (chunks.isEmpty()) {
            chunks = view.chunks();
            zones = view.zones();
        }
        return chunks;
    }

    /** Returns the engine's zone names by ID, cached together with {@link #chunks}. */
    Map<Integer, String> zones() {
        return chunks().isEmpty() ? Map.of() : zones;
    }

    /**
     * Checks, for each pool and tier, that engine and reference model agree on the number of segments of the widest
     * extent in use, and that the space kept free for rebuilds does not block new data needlessly.
     */
    void checkHeadroom() {
        headroom.check(chunks());
    }

    /**
     * Notifies the engine that the cluster has lost its state, and that it must wait for reports from extent managers 1
     * to {@code ems}.
     */
    void startAfresh(final int ems, final int firstNewChunk) {
        final StartAfreshEncoder start = new StartAfreshEncoder().wrapAndApplyHeader(hostEntry, 0, messageHeader);
        start.firstNewChunk(firstNewChunk);
        final StartAfreshEncoder.EmsEncoder named = start.emsCount(ems);
        final Set<Integer> awaited = new TreeSet<>();
        for (int em = 1; em <= ems; em++) {
            named.next().em(em);
            awaited.add(em);
        }
        applyHostEntry(start.encodedLength());
        stateLoss.onStateLost(awaited);
    }

    /** Saves a snapshot for later restarts. */
    void snapshot() {
        journal.snapshot(engine);
        world.seen.add("snapshot");
    }

    /**
     * Crashes and restarts the server, which closes all sessions. The state is rebuilt from a snapshot and the tail of
     * the log, or sometimes from the whole log. Commands that were not yet journaled are lost; none of them had been
     * answered.
     */
    void restart() {
        final long before = engine.stateHash();
        if (world.drawFault("journal tail torn", 500)) {
            applyUnjournaled();
        }
        final boolean fromZero = journal.snapshots() == 0 || world.drawAndCountFault("replay from zero", 100);
        final Engine started = fromZero ? journal.fromZero() : journal.fromSnapshot(world.below(journal.snapshots()));
        engine.close();
        engine = started;
        requireHash(before, engine, fromZero ? "the whole log" : "a snapshot and the tail of the log");
        network.forgetAll();
        unloggedKeepAlives.clear();
        fences.forgetSessions();
        closeSession(0);
    }

    /** Checks S6: replaying the whole log, or from any snapshot, gives the current state. */
    void checkReplay() {
        final long expected = engine.stateHash();
        try (Engine fresh = journal.fromZero()) {
            requireHash(expected, fresh, "the whole log");
            fresh.verify();
        }
        for (int age = 0; age < journal.snapshots(); age++) {
            try (Engine fresh = journal.fromSnapshot(age)) {
                requireHash(expected, fresh, "a snapshot and the tail of the log");
                fresh.verify();
            }
        }
    }

    private void requireHash(final long expected, final Engine found, final String source) {
        if (found.stateHash() != expected) {
            throw new InvariantBroken(
                    "S6",
                    "position " + position + ": expected state " + Long.toHexString(expected) + " from " + source
                            + ", found " + Long.toHexString(found.stateHash()));
        }
    }

    /**
     * Simulates a torn journal tail: applies a few frames in flight to the engine that is about to crash, without
     * journaling them.
     */
    private void applyUnjournaled() {
        final int max = 1 + world.below(6);
        int taken = 0;
        for (final Connection connection : network.connections()) {
            while (taken < max && !connection.toServer.isEmpty()) {
                final byte[] frame = connection.toServer.remove().frame();
                if (!Engine.isQuery(templateId(frame))) {
                    final long at = LogPosition.after(engine.position(), frame.length);
                    final UnsafeBuffer entry = new UnsafeBuffer(frame);
                    engine.onEntry(
                            at, world.timestampMs(), connection.sessionId, entry, 0, frame.length, ReplySink.NONE);
                    taken++;
                }
            }
        }
        if (taken > 0) {
            world.faults.add("journal tail torn");
        }
    }

    @Override
    public void close() {
        engine.close();
    }

    /**
     * Applies an invalid command twice, and checks that it is refused both times. The first attempt may record that the
     * sender is alive; the second must not change the state at all.
     */
    void expectRefused(final byte[] frame) {
        requireRefused(apply(HOST, frame), frame);
        final long hashBefore = engine.stateHash();
        requireRefused(apply(HOST, frame), frame);
        requireUnchanged(hashBefore, frame);
        world.touched.addAll(chunks().keySet());
    }

    /** Applies a malformed frame, and checks that it is refused without changing the state. */
    void expectMalformed(final byte[] frame) {
        final long hashBefore = engine.stateHash();
        append(HOST, frame);
        final ResultCode result = FrameFields.result(requireReply());
        if (result != ResultCode.MALFORMED && result != ResultCode.CONFLICT) {
            throw new InvariantBroken("protocol", "a broken frame: expected MALFORMED, found " + result);
        }
        requireUnchanged(hashBefore, frame);
    }

    private static void requireRefused(final byte[] answer, final byte[] frame) {
        final ResultCode result = FrameFields.result(answer);
        if (result == ResultCode.OK || result == ResultCode.PARTIAL) {
            throw new InvariantBroken(
                    "protocol",
                    "a hostile command of template " + FrameFields.templateId(frame) + ": expected a refusal, found "
                            + result);
        }
    }

    private void receive(final Connection connection, final byte[] frame) {
        final byte[] answer = Engine.isQuery(templateId(frame)) ? query(frame) : apply(connection.sessionId, frame);
        network.reply(connection, answer);
    }

    private byte[] query(final byte[] frame) {
        reply = null;
        engine.onQuery(HOST, new UnsafeBuffer(frame), 0, frame.length, sink);
        return requireReply();
    }

    private byte[] apply(final long sessionId, final byte[] frame) {
        if (tryReplyWithoutEntry(sessionId, frame)) {
            final byte[] answer = requireReply();
            effects.onApplied(frame, answer);
            return answer;
        }
        final Map<Integer, EngineView.ChunkRow> before = needsChunkStates(templateId(frame)) ? chunks() : Map.of();
        headroom.before(frame, chunks().keySet());
        final boolean mustBeRefused = fences.mustBeRefused(sessionId, frame);
        final long hashBefore = mustBeRefused ? engine.stateHash() : 0;
        append(sessionId, frame);
        final byte[] answer = requireReply();
        invalidateChunksAfter(frame, answer);
        fences.onAnswered(sessionId, frame, answer);
        memberLists.onAnswered(frame, answer);
        stateLoss.onAnswered(frame, answer);
        diskHealth.onAnswered(frame, answer);
        if (mustBeRefused) {
            world.seen.add(FrameFields.result(answer).name());
            requireUnchanged(hashBefore, frame);
        }
        modelCheck.onApplied(position, world.timestampMs(), frame, answer, before, zones);
        headroom.after(frame, answer, chunks());
        effects.onApplied(frame, answer);
        observer.onEntry(sessionId, frame, answer);
        return answer;
    }

    /**
     * Tries to answer a keepalive without a log entry, as a real server does, and returns whether that worked. Such
     * chunks are logged together before the next tick.
     */
    private boolean tryReplyWithoutEntry(final long sessionId, final byte[] frame) {
        reply = null;
        final int chunk = engine.answerQuietly(sessionId, new UnsafeBuffer(frame), 0, frame.length, sink);
        if (chunk >= 0) {
            unloggedKeepAlives.set(chunk);
            world.seen.add("keepalive without an entry");
        }
        return chunk >= 0;
    }

    private void logKeepAlives() {
        if (!unloggedKeepAlives.isEmpty()) {
            final long[] words = unloggedKeepAlives.toLongArray();
            final ChunksHeardEncoder encoder = new ChunksHeardEncoder().wrapAndApplyHeader(hostEntry, 0, messageHeader);
            final ChunksHeardEncoder.WordsEncoder each = encoder.wordsCount(words.length);
            for (final long word : words) {
                each.next().chunks(word);
            }
            applyHostEntry(encoder.encodedLength());
            unloggedKeepAlives.clear();
        }
    }

    private void requireUnchanged(final long hashBefore, final byte[] frame) {
        // Even a refused entry changes the state if its timestamp reveals a clock step or a pause.
        if (!mayHavePaused && engine.stateHash() != hashBefore) {
            throw new InvariantBroken(
                    "S7",
                    "a command of template " + FrameFields.templateId(frame) + LogCheck.STATE_CHANGED
                            + Long.toHexString(hashBefore) + ", found " + Long.toHexString(engine.stateHash()));
        }
    }

    /** Returns whether checking this kind of command needs the chunks' pools and states from before it was applied. */
    private static boolean needsChunkStates(final int templateId) {
        return templateId == ReportSpaceEndDecoder.TEMPLATE_ID
                || templateId == ReserveForAllocationDecoder.TEMPLATE_ID
                || templateId == ReserveForRepositionDecoder.TEMPLATE_ID;
    }

    /**
     * Invalidates the cached chunks, unless the command cannot have changed them: a reservation, report or delta, or
     * the keepalive of a chunk that was ready and still is.
     */
    private void invalidateChunksAfter(final byte[] frame, final byte[] answer) {
        final int templateId = templateId(frame);
        final boolean isAboutSpace =
                templateId >= EmHeartbeatDecoder.TEMPLATE_ID && templateId <= RemoveExtentsDecoder.TEMPLATE_ID;
        if (!isAboutSpace && !(templateId == KeepAliveDecoder.TEMPLATE_ID && staysReady(frame, answer))) {
            chunks = Map.of();
        }
    }

    private boolean staysReady(final byte[] frame, final byte[] answer) {
        final KeepAliveDecoder keepAlive =
                new KeepAliveDecoder().wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder());
        final EngineView.ChunkRow before = chunks.get((int) keepAlive.chunk());
        return before != null && before.ready() && FrameFields.isChunkReady(answer);
    }

    private void append(final long sessionId, final byte[] frame) {
        position = LogPosition.after(position, frame.length);
        final UnsafeBuffer entry = new UnsafeBuffer(frame);
        final long passedMs = world.timestampMs() - lastEntryMs;
        mayHavePaused = passedMs < 0 || passedMs > SHORTEST_PAUSE_MS;
        lastEntryMs = world.timestampMs();
        if (templateId(frame) != ClusterStartEncoder.TEMPLATE_ID
                && (passedMs < 0 || passedMs > modelCheck.model().settings().value(ConfigKey.TICK_GAP_MS))) {
            diskHealth.onPause(passedMs);
        } else {
            modelCheck.grantCheck().nodeLimits().onTimePassed(Math.max(0, passedMs));
        }
        journal.append(position, world.timestampMs(), sessionId, entry);
        reply = null;
        engine.speculate(); // as an idle server does; a replay never does
        expiry.before(engine, frame);
        engine.onEntry(position, world.timestampMs(), sessionId, entry, 0, frame.length, sink);
        for (final int em : expiry.after(engine, modelCheck.model().settings(), world.timestampMs(), frame, reply)) {
            modelCheck.grantCheck().slots().forget(em);
            expired.add(em);
            world.seen.add("slots expired");
        }
    }

    private byte[] requireReply() {
        final byte[] answer = reply;
        if (answer == null) {
            throw new InvariantBroken("protocol", "a command or query got no reply");
        }
        return answer;
    }

    private void tick() {
        if (world.nowNs() >= nextTickNs) {
            nextTickNs = world.nowNs() + TICK_INTERVAL_NS;
            logKeepAlives();
            final TickEncoder tick = new TickEncoder().wrapAndApplyHeader(hostEntry, 0, messageHeader);
            tick.sequence(++ticks);
            applyHostEntry(tick.encodedLength());
        }
    }

    private void closeSession(final long sessionId) {
        final SessionClosedEncoder closed = new SessionClosedEncoder().wrapAndApplyHeader(hostEntry, 0, messageHeader);
        closed.sessionId(sessionId);
        applyHostEntry(closed.encodedLength());
    }

    private void applyHostEntry(final int encodedLength) {
        final byte[] frame = new byte[MessageHeaderEncoder.ENCODED_LENGTH + encodedLength];
        hostEntry.getBytes(0, frame);
        append(HOST, frame);
        chunks = Map.of();
        diskHealth.onHostEntry(frame, world.timestampMs(), this::chunks);
    }

    private static boolean closesAllSessions(final LogEntry entry) {
        return entry.templateId() == SessionClosedDecoder.TEMPLATE_ID
                && new SessionClosedDecoder()
                                .wrapAndApplyHeader(entry.frame(), 0, new MessageHeaderDecoder())
                                .sessionId()
                        == 0;
    }

    private static int templateId(final byte[] frame) {
        return Engine.templateId(new UnsafeBuffer(frame), 0, frame.length);
    }

    private final class Collector implements ReplySink {
        @Override
        public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            reply = copy;
        }

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
            for (final Connection connection : network.connections()) {
                if (connection.role == role && (id == 0 || id == connection.owner)) {
                    final byte[] copy = new byte[length];
                    buffer.getBytes(offset, copy);
                    network.reply(connection, copy);
                }
            }
        }
    }
}
