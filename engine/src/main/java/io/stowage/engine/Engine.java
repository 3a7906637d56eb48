package io.stowage.engine;

import io.stowage.codecs.MemberStatusReplyEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.audit.AuditRecorder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.Replies;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.dispatch.CommandDispatcher;
import io.stowage.engine.explain.Explainer;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.legacy.LegacyHeadroom;
import io.stowage.engine.placement.PlacementTrace;
import io.stowage.engine.query.AccessQueries;
import io.stowage.engine.query.QueryDispatcher;
import io.stowage.engine.snapshot.FrozenState;
import io.stowage.engine.snapshot.SlicedStateHash;
import io.stowage.engine.snapshot.SnapshotHashes;
import io.stowage.engine.snapshot.SnapshotLoader;
import io.stowage.engine.snapshot.SnapshotTaker;
import io.stowage.engine.space.ExtentWidths;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.HoldingVisitor;
import io.stowage.engine.state.HostText;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeFilter;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.QuotaVisitor;
import io.stowage.engine.state.RepositionVisitor;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.UnknownLevelException;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.InvariantViolation;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.SnapshotSink;
import io.stowage.engine.table.TableVisitor;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongLongConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine: the same log always produces the same state and replies, on any host.
 *
 * <p>It is single-threaded, and delivers replies on the calling thread before the call returns. Bad input gets a result
 * code and changes nothing. Applying an entry throws only {@link InvariantViolation}, {@link UnknownLevelException},
 * or {@code TooManyRowsException} if the log outgrows this engine's capacity,
 * after which the engine must not be used. It does not allocate in the steady state.
 */
public final class Engine implements AutoCloseable {

    private final Tables tables;
    private final CandidateIndex candidates;
    private final CommandDispatcher commands;
    private final QueryDispatcher queries;
    private final CommandContext command = new CommandContext();
    private long position;
    private long timestampMs;
    private long commandCount;

    /** Creates an empty engine at feature level 1, where every log begins, and allocates all of its memory. */
    public Engine(final Limits limits) {
        this(limits, FeatureLevel.V0_1);
    }

    /**
     * Creates an empty engine at the given feature level, and allocates all of its memory. For simulations and
     * benchmarks, which do not replay logs of released versions.
     *
     * @param level a {@link FeatureLevel} constant.
     */
    public Engine(final Limits limits, final int level) {
        final Replies replies = new Replies();
        tables = new Tables(limits);
        candidates = new CandidateIndex(tables, LegacyHeadroom::new);
        commands = new CommandDispatcher(tables, candidates, replies);
        queries = new QueryDispatcher(tables, replies, candidates);
        tables.cluster.level(level);
        tables.config.level(level);
    }

    /**
     * Applies one log entry.
     *
     * @param entryPosition the log position after the entry; must increase with each entry.
     * @param entryTimestampMs the entry's log time.
     * @param sessionId the session that sent the command, or 0 for the server itself.
     */
    public void onEntry(
            final long entryPosition,
            final long entryTimestampMs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ReplySink sink) {
        Invariant.check(entryPosition > position, "the positions of the log grow");
        if (timestampMs != 0) {
            commands.timePassed(entryTimestampMs - timestampMs);
        }
        position = entryPosition;
        timestampMs = entryTimestampMs;
        commandCount++;
        command.wrap(entryPosition, entryTimestampMs, sessionId, buffer, offset, length, sink);
        commands.dispatch(command);
    }

    /**
     * Applies a space reservation like {@link #onEntry}, and returns a trace of its placement decisions. For engines
     * that replay a log.
     *
     * @param entryPosition the log position after the entry; must increase with each entry.
     * @param entryTimestampMs the entry's log time.
     * @param sessionId the session that sent the command, or 0 for the server itself.
     * @param extent the index, within each request item, of the extent whose runner-up chunks are listed.
     * @throws IllegalArgumentException if the entry is not a reservation; it is then not applied.
     */
    public Explanation explain(
            final long entryPosition,
            final long entryTimestampMs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long extent) {
        commands.speculation().discard(); // A precomputed placement has no trace.
        final Explainer explainer = new Explainer(tables, candidates, commands.placement(), extent);
        explainer.read(buffer, offset, length);
        commands.placement().trace(explainer);
        try {
            onEntry(entryPosition, entryTimestampMs, sessionId, buffer, offset, length, explainer);
        } finally {
            commands.placement().trace(PlacementTrace.NONE);
        }
        return explainer.explanation(entryPosition, entryTimestampMs);
    }

    /**
     * Precomputes the placement of the extent that is likely to be requested next, to reduce that request's latency.
     * Call it when idle. It never affects replies or state.
     *
     * @return whether this call computed a placement, which happens at most once after each entry.
     */
    public boolean speculate() {
        return commands.speculation().choose();
    }

    /**
     * Answers a keepalive without a log entry, if it would only update its chunk's last-seen time. The state does not
     * change: the caller must remember these chunks and log them in a {@code ChunksHeard} before the next {@code Tick}.
     *
     * @param buffer holds a frame whose cluster ID and sender have been checked.
     * @return the chunk's row, or -1 if the frame was not answered and must be logged.
     */
    public int answerQuietly(
            final long sessionId, final DirectBuffer buffer, final int offset, final int length, final ReplySink sink) {
        command.wrap(position, timestampMs, sessionId, buffer, offset, length, sink);
        return commands.answerUnlogged(command);
    }

    /** Answers a query from the state; changes nothing. */
    public void onQuery(
            final long sessionId, final DirectBuffer buffer, final int offset, final int length, final ReplySink sink) {
        command.wrap(position, timestampMs, sessionId, buffer, offset, length, sink);
        queries.dispatch(command, commandCount);
    }

    /**
     * Sets the members that have not agreed to the newest feature level. Used only for status replies; not part of the
     * state.
     *
     * @param members one bit per member, lowest first in order of member ID; the highest bit for a standalone server.
     */
    public void levelHeldBy(final long members) {
        queries.levelHeldBy(members);
    }

    /**
     * Adds "this server's disk is nearly full" to the faults that operators can query. It is not replicated and affects
     * no decision. A standalone server passes -1 as {@code member}.
     */
    public void noteFullDisk(final int member, final byte[] directory, final long neededBytes, final long freeBytes) {
        tables.faults.noteFullDisk(member, timestampMs, directory, neededBytes, freeBytes);
    }

    /** Clears the fault recorded by {@link #noteFullDisk}. */
    public void settleFullDisk(final int member) {
        tables.faults.settle(TroubleKind.SERVER_DISK_FULL, member);
    }

    /**
     * Sets the callback that adds the server's own faults to an empty list on each fault query. They are not part of
     * the replicated state.
     */
    public void troublesOfHost(final Consumer<Troubles> host) {
        queries.hostFaults(host);
    }

    /** Returns the state that the server's access control reads. */
    public AccessQueries access() {
        return queries.access();
    }

    /**
     * Sets the callback that writes the reply rows of each member status query. They are not part of the replicated
     * state.
     */
    public void memberStatusOfHost(final Consumer<MemberStatusReplyEncoder> host) {
        queries.memberStatusOfHost(host);
    }

    /** Sets the receiver of new entries of the audit trail. */
    public void auditListener(final AuditRecorder.Listener listener) {
        commands.audit().listener(listener);
    }

    /** Returns whether a session's changes are audited without a further {@code AuditClient} entry. */
    public boolean isAuditing(final long sessionId) {
        return commands.audit().knows(sessionId);
    }

    /** Returns whether the message is a query, which changes nothing and is not logged. */
    public static boolean isQuery(final int templateId) {
        return Templates.isQuery(templateId);
    }

    /** Returns the frame's template ID, or -1 if the frame is too short or of another schema. */
    public static int templateId(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH
                || Frame.schemaId(buffer, offset) != MessageHeaderDecoder.SCHEMA_ID) {
            return -1;
        }
        return Frame.templateId(buffer, offset);
    }

    /** Returns whether a {@code ClusterStart} has been applied, which gives the cluster its ID. */
    public boolean isStarted() {
        return tables.cluster.isStarted();
    }

    /** {@return the next chunk ID to be generated; a disk that brings its own ID may register with a lower one} */
    public int nextChunkId() {
        return tables.cluster.peekChunkId();
    }

    /** Returns whether a disk has shown that this state replaced a lost one. Every command is then refused. */
    public boolean isStateLost() {
        return tables.cluster.provenance() == ClusterTable.Provenance.LOST;
    }

    /** Returns the current feature level, a {@link FeatureLevel} constant. */
    public int level() {
        return tables.cluster.level();
    }

    /** Returns the table limits in effect, which may differ from the capacity that this engine was created with. */
    public Limits limits() {
        return tables.effectiveLimits();
    }

    /** Returns the limits that the log has set, or null, as below feature level 6. */
    public @Nullable LoggedLimits loggedLimits() {
        return tables.loggedLimits.get();
    }

    /** Sets the limits that apply until the log sets any or, with {@code overridesLog}, instead of those too. */
    public Engine assumeLimits(final Limits limits, final boolean overridesLog) {
        tables.assumeLimits(limits, overridesLog);
        return this;
    }

    /** Returns the high 64 bits of the cluster's UUID. */
    public long clusterHigh() {
        return tables.cluster.clusterHigh();
    }

    /** Returns the low 64 bits of the cluster's UUID. */
    public long clusterLow() {
        return tables.cluster.clusterLow();
    }

    /** Returns the log position after the last applied entry, in bytes. */
    public long position() {
        return position;
    }

    /** Returns the log time of the last applied entry. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Returns the number of entries applied since the log began. */
    public long commands() {
        return commandCount;
    }

    /**
     * Makes extents of {@code width} segments, of which {@code tolerance} may be lost, count as in use in a tier of the
     * pool with this ID. It bypasses the log, and so is only for a copy of the state that serves a plan.
     */
    public void assumeLayout(final int pool, final Tier tier, final int width, final int tolerance) {
        new ExtentWidths(tables).assume(tables.pools.findById(pool), tier.value(), width, width - tolerance);
    }

    /** Returns the off-heap memory allocated for all tables. */
    public long memoryBytes() {
        return tables.memory.allocatedBytes();
    }

    /**
     * Returns read-only views of all off-heap memory, so that the server can lock it in RAM. They are valid until
     * {@link #close()}.
     */
    public List<MemorySegment> memory() {
        return tables.memory.segments();
    }

    /** Passes the row usage of each table to the visitor, in snapshot order. */
    public void visitTables(final TableVisitor visitor) {
        for (int i = 0; i < tables.all.size(); i++) {
            final RowTable table = tables.all.get(i);
            visitor.onTable(table.name(), table.count(), table.highWater(), table.capacity());
        }
    }

    /**
     * Passes the space that each extent manager has reported to the visitor, grouped by extent manager. Reservations
     * are not included.
     */
    public void visitHoldings(final HoldingVisitor visitor) {
        tables.spaceRows.visit(tables.ems, tables.chunks, visitor);
    }

    /**
     * Passes each running segment copy (a rebuild or move whose end has not been reported) to the visitor, grouped by
     * extent manager.
     */
    public void visitRepositions(final RepositionVisitor visitor) {
        tables.repositions.visit(tables.ems, tables.chunks, visitor);
    }

    /**
     * Passes to the visitor each extent manager's limits on how many operations it may run concurrently without
     * reserving space.
     */
    public void visitQuotas(final QuotaVisitor visitor) {
        tables.quotas.visit(tables.ems, tables.chunks, visitor);
    }

    /** Returns a 64-bit hash of the tables. It excludes partly received reports, the audit trail, the log position and the log time. */
    public long stateHash() {
        return tables.hash();
    }

    /**
     * Creates an incremental hash of this engine's tables, which reads them in slices between log entries.
     *
     * @param sliceBytes the bytes read per slice: a positive multiple of 8; it affects the hash value.
     * @return a hash that has not begun.
     */
    public SlicedStateHash slicedStateHash(final int sliceBytes) {
        return new SlicedStateHash(tables, this::timestampMs, sliceBytes);
    }

    /**
     * Writes a snapshot of the whole state at the current position.
     *
     * @param sink receives the snapshot's bytes in order.
     */
    public void snapshot(final SnapshotSink sink) {
        new SnapshotTaker(true).take(tables, position, timestampMs, commandCount, sink);
    }

    /**
     * Returns the state at the current position, from which any thread can write a snapshot. That has no hashes, so the
     * tables are read once instead of three times. The caller must protect it with a checksum of its own, and add the
     * {@link #snapshotHashes} before it can be loaded.
     */
    public FrozenState freeze() {
        return new FrozenState(tables, position, timestampMs, commandCount);
    }

    /** Passes the offset and value of each hash of an off-heap snapshot to the sink, and returns its state hash. */
    public long snapshotHashes(final DirectBuffer snapshot, final LongLongConsumer sink) {
        return SnapshotHashes.compute(tables, snapshot, sink);
    }

    /**
     * Replaces the whole state with a snapshot. The entries after the snapshot's position can be applied next.
     *
     * @throws IllegalArgumentException if the snapshot is damaged, has an unsupported format or exceeds the limits; the
     *     engine must then be closed.
     */
    public void load(final DirectBuffer source, final int offset, final int length) {
        final SnapshotLoader loader = new SnapshotLoader(source, offset, length);
        loader.load(tables);
        candidates.invalidate();
        commands.speculation().discard();
        position = loader.position();
        timestampMs = loader.timestampMs();
        commandCount = loader.commands();
    }

    /**
     * Clears the member list and its generation, so that this state can seed a cluster with different members. The
     * change is not logged, so call this only at the start of a new log.
     */
    public void forgetMemberList() {
        tables.members.clear();
    }

    /**
     * Recomputes and checks every incrementally maintained total.
     *
     * @throws InvariantViolation if a total is wrong.
     */
    public void verify() {
        commands.verify();
    }

    /** Returns whether any node that matches the filter is in maintenance. Scans all nodes, and allocates. */
    public boolean isInMaintenance(final NodeFilter filter) {
        final NodeTable nodes = tables.nodes;
        final UnsafeBuffer name = new UnsafeBuffer(new byte[Names.LENGTH]);
        for (int row = 0; row < nodes.highWater(); row++) {
            if (nodes.isUsed(row) && nodes.inMaintenance(row)) {
                nodes.copyName(row, name, 0);
                if (filter.matches(nodes.id(row), text(name), nodes.ipHigh(row), nodes.ipLow(row))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the generation of the current member list, or 0 if there is none. */
    public long memberListGeneration() {
        return tables.members.generation();
    }

    /**
     * Returns a new map from member ID to host in the current member list. An empty host means that the member is
     * reached by its own name.
     */
    public SortedMap<Integer, String> memberHosts() {
        final SortedMap<Integer, String> hosts = new TreeMap<>();
        final UnsafeBuffer host = new UnsafeBuffer(new byte[HostText.LENGTH]);
        for (int row = 0; row < tables.members.count(); row++) {
            tables.members.copyHost(row, host, 0);
            hosts.put(tables.members.member(row), text(host));
        }
        return hosts;
    }

    private static String text(final UnsafeBuffer paddedWithZeros) {
        int length = 0;
        while (length < paddedWithZeros.capacity() && paddedWithZeros.getByte(length) != 0) {
            length++;
        }
        return paddedWithZeros.getStringWithoutLengthUtf8(0, length);
    }

    @Override
    public void close() {
        tables.close();
    }
}
