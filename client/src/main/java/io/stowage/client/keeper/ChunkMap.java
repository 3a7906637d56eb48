package io.stowage.client.keeper;

import io.stowage.client.space.ExtentProtocol;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.IpAddresses;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * All chunks with their addresses and states: read page by page over the extent manager's own session, and kept up by events. Both come in the server's order, so the
 * later one is right.
 */
final class ChunkMap {
    /** No event tells of a daemon that restarts before it counts as silent; its incarnation does. */
    private static final long REFRESH_NS = TimeUnit.MINUTES.toNanos(1);

    /** While a fleet registers, the topology changes all the time. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NONE = 0;

    private final Int2ObjectHashMap<Chunk> chunks = new Int2ObjectHashMap<>();
    private final Long2LongHashMap incarnations = new Long2LongHashMap(-1);
    private final Set<Integer> changed = new LinkedHashSet<>();
    private final IntHashSet listed = new IntHashSet();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ChunksReplyDecoder page = new ChunksReplyDecoder();
    private final ChunkStateChangedDecoder event = new ChunkStateChangedDecoder();

    private boolean isKnown;
    private boolean isOutdated = true;
    private boolean isReading;
    private int after;
    private long awaited = NONE;
    private long askedAtNs;

    @Nullable
    Chunk get(final int id) {
        return chunks.get(id);
    }

    Collection<Chunk> all() {
        return List.copyOf(chunks.values());
    }

    /** Whether all chunks were read over this session. Before that, one that is not here may well exist. */
    boolean isKnown() {
        return isKnown;
    }

    boolean isAlive(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk != null && chunk.isAlive();
    }

    /** Whether the map has a chunk that the server has just named; if not, it is read anew. */
    boolean require(final int id) {
        final boolean isThere = chunks.containsKey(id);
        isOutdated |= !isThere && !isReading;
        return isThere;
    }

    /** Takes out the id of a chunk that came, went, restarted, or changed its state or address; 0 if there is none. */
    int nextChanged() {
        if (changed.isEmpty()) {
            return 0;
        }
        final int id = changed.iterator().next();
        changed.remove(id);
        return id;
    }

    /** Events may have been missed. */
    void onNewSession() {
        isKnown = false;
        isOutdated = true;
        isReading = false;
        awaited = NONE;
    }

    void onTopology() {
        isOutdated = true;
    }

    int poll(final ExtentProtocol protocol, final long nowNs) {
        final long sinceNs = nowNs - askedAtNs;
        if (!isReading) {
            if (isKnown && sinceNs < (isOutdated ? PAUSE_NS : REFRESH_NS)) {
                return 0;
            }
            isReading = true;
            isOutdated = false;
            after = 0;
            listed.clear();
        }
        if (awaited != NONE && sinceNs < TIMEOUT_NS) {
            return 0;
        }
        awaited = Math.max(NONE, protocol.queryChunks(after));
        askedAtNs = nowNs;
        return awaited == NONE ? 0 : 1;
    }

    void onFrame(final int templateId, final DirectBuffer frame, final int offset) {
        if (templateId == ChunksReplyDecoder.TEMPLATE_ID) {
            onPage(page.wrapAndApplyHeader(frame, offset, header));
        } else if (templateId == ChunkStateChangedDecoder.TEMPLATE_ID) {
            event.wrapAndApplyHeader(frame, offset, header);
            final int id = (int) event.chunk();
            final Chunk known = chunks.get(id);
            if (known == null) {
                isOutdated = true;
            } else {
                put(new Chunk(id, known.ip(), known.port(), event.health(), event.adminState(), event.isolation()));
            }
        }
    }

    private void onPage(final ChunksReplyDecoder reply) {
        if (reply.header().correlationId() != awaited || reply.header().result() != ResultCode.OK) {
            return;
        }
        awaited = NONE;
        after = (int) reply.next();
        for (final ChunksReplyDecoder.RowsDecoder row : reply.rows()) {
            final int id = (int) row.chunk();
            final String ip = IpAddresses.format(row.ip().high(), row.ip().low());
            listed.add(id);
            put(new Chunk(id, ip, row.port(), row.health(), row.adminState(), row.isolation()));
            if (incarnations.put(id, row.incarnation()) != row.incarnation()) {
                changed.add(id);
            }
        }
        if (after == 0) {
            for (final Chunk chunk : all()) {
                if (!listed.contains(chunk.id())) {
                    chunks.remove(chunk.id());
                    incarnations.remove(chunk.id());
                    changed.add(chunk.id());
                }
            }
            isReading = false;
            isKnown = true;
        }
    }

    private void put(final Chunk chunk) {
        if (!chunk.equals(chunks.put(chunk.id(), chunk))) {
            changed.add(chunk.id());
        }
    }
}
