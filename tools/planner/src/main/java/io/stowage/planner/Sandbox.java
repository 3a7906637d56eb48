package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.RulesLevel;
import io.stowage.server.health.DataSafety;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** An engine that holds a cluster and serves nobody: whatever is done to it changes nothing else. Its clock stands still, so no chunk falls silent. */
public final class Sandbox implements AutoCloseable {
    private static final long SESSION_ID = 1;

    /** Any time will do; a fixed one gives the same answers each time. */
    private static final long START_MS = 1_700_000_000_000L;

    private final LocalEngine local;
    private final Sender operator = new Sender(Role.OPERATOR, 0, 0, SESSION_ID);
    private final BlockingQueries queries = BlockingQueries.over(this::ask);
    private final Map<Integer, String> diskNames = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private DataSafety reported = DataSafety.NONE;

    /** Takes over an engine that has a state. */
    Sandbox(final LocalEngine local) {
        this.local = local;
    }

    /** An empty cluster by the newest rules, with room for so much and one more: its memory is taken at once, and costs time. Nothing can be reserved. */
    static Sandbox empty(final int nodes, final int chunks, final int pools) {
        final int nodeLimit = Math.min(Limits.MAX_CHUNKS, nodes + 1);
        final int chunkLimit = Math.min(Limits.MAX_CHUNKS, chunks + 1);
        final int rows = 4 * chunkLimit;
        final Limits limits = new Limits(
                nodeLimit,
                3 * nodeLimit,
                Math.min(1 << 10, pools + 1),
                chunkLimit,
                Math.min(Limits.MAX_EXTENT_MANAGERS, 2 * (pools + 1)),
                rows,
                rows,
                1);
        return new Sandbox(new LocalEngine(new Engine(limits, RulesLevel.NEWEST), START_MS).start(1, 1, 1));
    }

    /** For commands, and for queries that the SDK does not know. */
    public LocalEngine local() {
        return local;
    }

    /** Who sends them. */
    Sender operator() {
        return operator;
    }

    /** The same queries that a server answers. */
    public BlockingQueries queries() {
        return queries;
    }

    /** What an inventory calls the chunks, by their ids; empty for Stowage's own. */
    Map<Integer, String> diskNames() {
        return diskNames;
    }

    /** Sentences on how it differs from what it was made of; whoever fills it adds them. */
    public List<String> notes() {
        return notes;
    }

    /** What the spread reports of the original cluster show; nothing for an inventory or a changed copy. */
    DataSafety reported() {
        return reported;
    }

    void reported(final DataSafety safety) {
        reported = safety;
    }

    private DirectBuffer ask(final MutableDirectBuffer frame, final int length) {
        local.address(new CommandHeaderEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH), operator);
        local.send(operator.sessionId(), frame, length);
        return local.reply();
    }

    @Override
    public void close() {
        local.close();
    }
}
