package io.stowage.common.explain;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.common.journal.JournalEntry;
import io.stowage.engine.Engine;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.HeldBack;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.Limits;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tests whether a change to the cluster or the request would have let a refused reservation succeed, by running it on a
 * copy of the state just before it. Every suggested remedy is verified this way.
 */
public final class Trial implements AutoCloseable {
    private static final long OPERATOR_SESSION_ID = 1;
    private static final long NEW_NODE_PREFIX = 0xFD57_0000_0000_0000L;
    private static final int PORT = 10_201;
    private static final long ALL_CAPABILITIES = -1L;

    private final LocalEngine copy;
    private final Sender operator = new Sender(Role.OPERATOR, 0, 0, OPERATOR_SESSION_ID);
    private final UnsafeBuffer snapshot;
    private final JournalEntry entry;
    private boolean isUnchanged;

    /**
     * Creates a what-if trial of the refused request {@code entry}. It copies the state of {@code before}, which has
     * applied all earlier entries.
     */
    public Trial(final Engine before, final Limits limits, final JournalEntry entry) {
        this.entry = entry;
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        before.snapshot((buffer, offset, length) -> {
            final byte[] part = new byte[length];
            buffer.getBytes(offset, part);
            bytes.writeBytes(part);
        });
        snapshot = new UnsafeBuffer(bytes.toByteArray());
        copy = new LocalEngine(new Engine(limits).assumeLimits(before.limits(), false), entry.timestampMs());
    }

    /**
     * Returns whether the request's item at index {@code item} is granted in full after {@code change} has been applied
     * to a fresh copy of the cluster state.
     */
    boolean grantsAfter(final Consumer<Trial> change, final Explanation refused, final int item) {
        restore();
        isUnchanged = false;
        change.accept(this);
        return isGranted(entry.frame(), item);
    }

    /**
     * Reruns the refused request on a copy of the state, with {@code instead} as its item at index {@code item}, and
     * returns whether that item is granted in full.
     */
    boolean grants(final Asked instead, final Explanation refused, final int item) {
        restore();
        final List<Asked> items = new ArrayList<>();
        refused.items().forEach(each -> items.add(each.asked()));
        items.set(item, instead);
        return isGranted(Requests.rewrite(entry.frame(), refused, items), item);
    }

    /**
     * Resets the copy to the original state if needed. A fully refused request changes nothing that affects the next
     * trial.
     */
    private void restore() {
        if (!isUnchanged) {
            copy.load(snapshot);
            isUnchanged = true;
        }
    }

    private boolean isGranted(final DirectBuffer request, final int item) {
        copy.send(entry.sessionId(), request, request.capacity());
        final List<ResultCode> results = new ArrayList<>();
        if (copy.replyTemplateId() == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            for (final var each : copy.allocated().items()) {
                results.add(each.result());
                isUnchanged &= each.extents() == 0;
                each.sbeSkip();
            }
        } else if (copy.replyTemplateId() == ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
            for (final var each : copy.repositioned().items()) {
                results.add(each.result());
                isUnchanged &= each.destination() == 0;
                each.sbeSkip();
            }
        }
        return item < results.size() && results.get(item) == ResultCode.OK;
    }

    /** Changes a cluster setting in the trial's copy of the state. */
    void configure(final ConfigKey key, final long value) {
        copy.configure(operator, key, value);
    }

    /** Changes the value that applies to a pool in the trial's copy: its override if it has one, or else the cluster's. */
    void configure(final Explanation.PoolRules pool, final ConfigKey key, final long value) {
        if (pool.overridden().contains(key)) {
            copy.configure(operator, pool.pool(), key, value);
        } else {
            configure(key, value);
        }
    }

    /**
     * Returns a chunk to service in the trial's copy of the state, by ending its maintenance, isolation and removal.
     */
    void release(final HeldBack held) {
        if (held.isMaintenance()) {
            copy.maintenance(operator, held.node(), false);
        }
        if (held.isSubHealth()) {
            copy.isolate(operator, held.chunk(), false);
        }
        if (held.adminState() == AdminState.REMOVING) {
            copy.cancelRemoval(operator, held.chunk());
        }
    }

    /** Adds an empty chunk on a new node to the trial's copy of the state. */
    void addChunk(
            final int number,
            final String zone,
            final String rack,
            final String pool,
            final Tier tier,
            final long bytes) {
        final IpAddresses.Words ip = new IpAddresses.Words(NEW_NODE_PREFIX, number);
        copy.registerNode(operator, ip, "added-" + number, zone, rack, "");
        copy.registerChunk(operator, ip, PORT, pool, bytes, ALL_CAPABILITIES);
        final KeepAliveWriter alive =
                copy.keepAlive(new Sender(Role.CHUNK, copy.registeredChunk(), 1, OPERATOR_SESSION_ID), -1);
        alive.fields().capabilities(ALL_CAPABILITIES);
        alive.tier(tier, bytes);
        copy.submit(alive.encodedLength());
    }

    @Override
    public void close() {
        copy.close();
    }
}
