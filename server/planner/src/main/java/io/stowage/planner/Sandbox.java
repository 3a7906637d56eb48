package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.planner.inventory.Range;
import io.stowage.server.health.DataSafety;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * An isolated in-memory engine on which the planner tries changes without affecting a real cluster. Its clock never
 * advances, so no chunk times out.
 */
public final class Sandbox implements AutoCloseable {
    private static final long SESSION_ID = 1;

    /** An arbitrary start time, fixed to make results reproducible. */
    private static final long START_MS = 1_700_000_000_000L;

    private final LocalEngine local;
    private final Sender operator = new Sender(Role.OPERATOR, 0, 0, SESSION_ID);
    private final BlockingQueries queries = BlockingQueries.over(this::sendQuery);
    private final Map<Integer, String> diskNames = new HashMap<>();
    private final Map<Integer, Listed> listed = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private DataSafety reported = DataSafety.NONE;

    /**
     * What an inventory says about a chunk beyond the engine's figures.
     *
     * @param metadataBytes the disk's own metadata. It never moves, so the engine sees it neither as used nor as capacity.
     */
    record Listed(Range data, long metadataBytes) {
        private static final Listed NOTHING = new Listed(Range.ZERO, 0);
    }

    /** Takes ownership of an engine that is already initialised. */
    Sandbox(final LocalEngine local) {
        this.local = local;
    }

    /**
     * Creates an empty cluster at the newest feature level. Its tables are sized just above the given counts, because
     * their memory is allocated up front, which takes time. It does not support reservations.
     */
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
        return new Sandbox(new LocalEngine(new Engine(limits, FeatureLevel.NEWEST), START_MS).start(1, 1, 1));
    }

    /** Returns the engine, for commands and for queries that the SDK does not offer. */
    public LocalEngine local() {
        return local;
    }

    /** Returns the sender to use for operator commands. */
    Sender operator() {
        return operator;
    }

    /** Returns the SDK's query interface, answered by this engine. */
    public BlockingQueries queries() {
        return queries;
    }

    /**
     * Returns the mutable map from chunk ID to the inventory's disk name. Chunks of a Stowage cluster have no entry.
     */
    Map<Integer, String> diskNames() {
        return diskNames;
    }

    /** Returns the fill up to which a headroom setting lets a chunk be used. */
    long limitPpm(final ConfigKey headroom) {
        return 1_000_000
                - queries.config().stream()
                        .filter(row -> row.key() == headroom)
                        .findFirst()
                        .orElseThrow()
                        .value();
    }

    Listed listed(final int chunk) {
        return listed.getOrDefault(chunk, Listed.NOTHING);
    }

    void list(final int chunk, final Listed figures) {
        listed.put(chunk, figures);
    }

    /** Takes over what another sandbox knows about the same chunks from an inventory. */
    void copyListing(final Sandbox original) {
        diskNames.putAll(original.diskNames);
        listed.putAll(original.listed);
    }

    /**
     * Returns the mutable list of notes on how the sandbox differs from its source. The code that loads the sandbox
     * adds them.
     */
    public List<String> notes() {
        return notes;
    }

    /**
     * Returns which failures the data survives, as reported in the original cluster. It is empty for an imported
     * inventory or a changed copy.
     */
    DataSafety reported() {
        return reported;
    }

    void reported(final DataSafety safety) {
        reported = safety;
    }

    private DirectBuffer sendQuery(final MutableDirectBuffer frame, final int length) {
        local.address(new CommandHeaderEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH), operator);
        local.send(operator.sessionId(), frame, length);
        return local.reply();
    }

    @Override
    public void close() {
        local.close();
    }
}
