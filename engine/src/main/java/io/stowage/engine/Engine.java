package io.stowage.engine;

import io.stowage.codecs.MemberStatusReplyEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.Replies;
import io.stowage.engine.dispatch.CommandDispatcher;
import io.stowage.engine.explain.Explainer;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.former.FormerHeadroom;
import io.stowage.engine.placement.PlacementTrace;
import io.stowage.engine.query.QueryDispatcher;
import io.stowage.engine.snapshot.SnapshotLoader;
import io.stowage.engine.snapshot.SnapshotTaker;
import io.stowage.engine.state.HostText;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.UnknownLevelException;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The deterministic state machine: the same log gives the same bytes, on any host, forever.
 *
 * <p>Single-threaded: one thread calls it, and sees the replies on the same thread before the call returns. Bad input is
 * answered with a result code and changes nothing; the only exceptions that leave are {@link InvariantViolation}
 * and {@link UnknownLevelException}, after which the engine must not be used any more. The steady state allocates nothing.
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

    /** Takes all memory and starts empty, as a log begins: at the first level of the rules. */
    public Engine(final Limits limits) {
        this(limits, RulesLevel.V0_1);
    }

    /**
     * Takes all memory and starts empty, at a level of the rules: for simulations and benchmarks, whose logs no released version wrote.
     *
     * @param level of {@link RulesLevel}.
     */
    public Engine(final Limits limits, final int level) {
        final Replies replies = new Replies();
        tables = new Tables(limits);
        candidates = new CandidateIndex(tables, FormerHeadroom::new);
        commands = new CommandDispatcher(tables, candidates, replies);
        queries = new QueryDispatcher(tables, replies, candidates);
        tables.cluster.level(level);
        tables.config.level(level);
    }

    /**
     * Applies one entry of the log.
     *
     * @param entryPosition    in the log, after the entry; grows from entry to entry.
     * @param entryTimestampMs time of the entry by the log's clock, milliseconds.
     * @param sessionId        session that sent the command; 0: the host.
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
     * Applies one entry of the log as {@link #onEntry} does, and tells how it was decided. For engines that replay a log.
     *
     * @param entryPosition    in the log, after the entry; grows from entry to entry.
     * @param entryTimestampMs time of the entry by the log's clock, milliseconds.
     * @param sessionId        session that sent the command; 0: the host.
     * @param extent           of each item, from 0: the one whose runners-up are wanted.
     * @throws IllegalArgumentException if the entry is no reservation; it was not applied then.
     */
    public Explanation explain(
            final long entryPosition,
            final long entryTimestampMs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long extent) {
        commands.speculation().forget(); // what was chosen ahead was not traced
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
     * To be called when nobody waits: chooses the chunks of an extent ahead, which is likely to be asked for next. An entry that asks for it is decided
     * sooner. Every reply and every byte of the state are the same whether or not, and whenever, this is called.
     *
     * @return whether an extent was chosen just now; once after each entry at most.
     */
    public boolean speculate() {
        return commands.speculation().choose();
    }

    /**
     * Answers a keepalive that would change nothing but the time at which its chunk was heard; changes nothing. The host keeps in mind who was heard, and
     * tells it by a {@code ChunksHeard} before the next {@code Tick}.
     *
     * @param buffer with a frame for this cluster, whose sender was checked.
     * @return row of the chunk; -1: there was no answer, and the frame belongs into the log.
     */
    public int answerQuietly(
            final long sessionId, final DirectBuffer buffer, final int offset, final int length, final ReplySink sink) {
        command.wrap(position, timestampMs, sessionId, buffer, offset, length, sink);
        return commands.answerQuietly(command);
    }

    /** Answers a query from the state; changes nothing. */
    public void onQuery(
            final long sessionId, final DirectBuffer buffer, final int offset, final int length, final ReplySink sink) {
        command.wrap(position, timestampMs, sessionId, buffer, offset, length, sink);
        queries.dispatch(command, commandCount);
    }

    /**
     * Tells who has not agreed to the newest level of the rules: for the status alone, and no part of the state.
     *
     * @param members a bit for each member, from the lowest in the order of their numbers; a server that stands alone: the highest bit.
     */
    public void levelHeldBy(final long members) {
        queries.levelHeldBy(members);
    }

    /** Tells that the disk of this host is nearly full: for operators alone, and no part of the state. A server that stands alone is member -1. */
    public void noteFullDisk(final int member, final byte[] directory, final long neededBytes, final long freeBytes) {
        tables.troubles.noteFullDisk(member, timestampMs, directory, neededBytes, freeBytes);
    }

    /** The disk of this host has room. */
    public void settleFullDisk(final int member) {
        tables.troubles.settle(TroubleKind.SERVER_DISK_FULL, member);
    }

    /** Names who adds the host's own troubles to an empty list, each time that troubles are asked for: no part of the state. */
    public void troublesOfHost(final Consumer<Troubles> host) {
        queries.troublesOfHost(host);
    }

    /** Names who writes the rows of the members' status, each time that it is asked for: no part of the state. */
    public void memberStatusOfHost(final Consumer<MemberStatusReplyEncoder> host) {
        queries.memberStatusOfHost(host);
    }

    /** Whether a message asks and changes nothing: true for queries, which are not logged. */
    public static boolean isQuery(final int templateId) {
        return Templates.isQuery(templateId);
    }

    /** Which message a frame is: template id, or -1 if the frame is too short or of another schema. */
    public static int templateId(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH
                || Frame.schemaId(buffer, offset) != MessageHeaderDecoder.SCHEMA_ID) {
            return -1;
        }
        return Frame.templateId(buffer, offset);
    }

    /** Whether the cluster has an identity: true once a ClusterStart was applied. */
    public boolean isStarted() {
        return tables.cluster.isStarted();
    }

    /** {@return the id from which on new chunks get theirs} */
    public int nextChunkId() {
        return tables.cluster.peekChunkId();
    }

    /** By which rules the log is decided now: level of {@link RulesLevel}. */
    public int level() {
        return tables.cluster.level();
    }

    /** High half of the cluster's UUID: 64 bits. */
    public long clusterHigh() {
        return tables.cluster.clusterHigh();
    }

    /** Low half of the cluster's UUID: 64 bits. */
    public long clusterLow() {
        return tables.cluster.clusterLow();
    }

    /** Position of the last entry applied: bytes of the log. */
    public long position() {
        return position;
    }

    /** Time of the last entry applied, milliseconds. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Entries applied since the log began. */
    public long commands() {
        return commandCount;
    }

    /** Off-heap memory of all tables, bytes. */
    public long memoryBytes() {
        return tables.memory.allocatedBytes();
    }

    /** The memory itself, for a host that wants it locked: read-only views of all of it, valid until {@link #close()}. */
    public List<MemorySegment> memory() {
        return tables.memory.segments();
    }

    /** Tells how full each table is, in the order of a snapshot. */
    public void visitTables(final TableVisitor visitor) {
        for (int i = 0; i < tables.all.size(); i++) {
            final RowTable table = tables.all.get(i);
            visitor.onTable(table.name(), table.count(), table.highWater(), table.capacity());
        }
    }

    /**
     * Tells what each extent manager has reported: nothing that is only reserved.
     *
     * @param visitor to tell, one extent manager after the other.
     */
    public void visitHoldings(final HoldingVisitor visitor) {
        tables.spaceRows.visit(tables.ems, tables.chunks, visitor);
    }

    /**
     * Tells which repositions run, as far as extent managers have not said that they ended.
     *
     * @param visitor to tell, one extent manager after the other.
     */
    public void visitRepositions(final RepositionVisitor visitor) {
        tables.repositions.visit(tables.ems, tables.chunks, visitor);
    }

    /**
     * Tells what extent managers may run without a reservation.
     *
     * @param visitor to tell, one extent manager after the other.
     */
    public void visitQuotas(final QuotaVisitor visitor) {
        tables.quotas.visit(tables.ems, tables.chunks, visitor);
    }

    /**
     * Hash over every fact in every table; what is staged by reports that are still arriving, the position and the time
     * do not count.
     *
     * @return 64 bits.
     */
    public long stateHash() {
        return tables.hash();
    }

    /**
     * Creates a hash that reads this engine's tables in slices.
     *
     * @param sliceBytes a positive multiple of 8; it affects the value.
     * @return a hash that has not begun.
     */
    public SlicedStateHash slicedStateHash(final int sliceBytes) {
        return new SlicedStateHash(tables, this::timestampMs, sliceBytes);
    }

    /**
     * Hands out a snapshot of all there is at the current position.
     *
     * @param sink to take its bytes, in order.
     */
    public void snapshot(final SnapshotSink sink) {
        new SnapshotTaker().take(tables, position, timestampMs, commandCount, sink);
    }

    /**
     * Puts a snapshot in place of all there is. Entries after its position can be applied next.
     *
     * @param source with its bytes.
     * @throws IllegalArgumentException if it is damaged, of another format, or larger than the limits; the engine must then be closed.
     */
    public void load(final DirectBuffer source, final int offset, final int length) {
        final SnapshotLoader loader = new SnapshotLoader(source, offset, length);
        loader.load(tables);
        candidates.invalidate();
        commands.speculation().forget();
        position = loader.position();
        timestampMs = loader.timestampMs();
        commandCount = loader.commands();
    }

    /**
     * Forgets where the members of the cluster are, and lets lists begin anew: for a host that gives this state to other members. No entry of a
     * log says so, so it is for where a log begins.
     */
    public void forgetMemberList() {
        tables.members.clear();
    }

    /**
     * Recomputes every sum that is kept incrementally.
     *
     * @throws InvariantViolation if one does not agree.
     */
    public void verify() {
        commands.verify();
    }

    /** Whether a node that the filter means is in maintenance. Looks at all nodes, and allocates. */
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

    /** Generation of the member list in force; 0: there is none. */
    public long memberListGeneration() {
        return tables.members.generation();
    }

    /** The member list in force: the host of each member, empty where its own name leads to it. Allocates. */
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
