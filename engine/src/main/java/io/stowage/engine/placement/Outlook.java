package io.stowage.engine.placement;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/** The room of each chunk of a pool for one kind of segment, as it is and as it may become. One look at the tables. */
final class Outlook {
    /** What is assumed. */
    enum If {
        /** Nothing changes. */
        AS_IT_IS,
        /** Silent and starting chunks keep alive. */
        BACK,
        /** What is {@link Unsettled} is free. */
        SETTLED,
        /** Both: all that comes by itself. */
        BACK_AND_SETTLED,
        /** Beside that, there is no limit of oversubscription. */
        UNSUBSCRIBED,
        /** All is settled, and every chunk takes segments, whatever its state. */
        ALL_USABLE,
        /** Every chunk takes segments, and has room. */
        ALL_EMPTY
    }

    private static final byte TAKES = 0;
    private static final byte SILENT = 1;
    private static final byte UNUSABLE = 2;
    private static final byte WITHOUT_TIER = 3;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final Unsettled unsettled;

    // By position.
    private final byte[] states;
    private final long[] now;
    private final long[] settled;
    private final long[] unsubscribed;

    private long unsettledBytes;
    private long silentRoomBytes;
    private boolean isAnyStarting;

    Outlook(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.index = index;
        order = index.order();
        unsettled = new Unsettled(tables, order);
        states = new byte[chunks.capacity()];
        now = new long[chunks.capacity()];
        settled = new long[chunks.capacity()];
        unsubscribed = new long[chunks.capacity()];
    }

    void look(final PlacementRequest request, final int reporter, final long timestampMs) {
        final int tier = SpaceClass.tier(request.spaceClass());
        unsettled.begin(request.pool(), tier, reporter, timestampMs);
        unsettledBytes = silentRoomBytes = 0;
        isAnyStarting = false;
        for (int position = order.poolStart(request.pool()); position < order.poolEnd(request.pool()); position++) {
            final int chunk = order.chunk(position);
            if (isStarting(chunk)) {
                // Only its first keepalive tells its tiers.
                final long raw = chunks.rawCapacityBytes(chunk);
                states[position] = SILENT;
                now[position] = settled[position] = unsubscribed[position] = raw == 0 ? Long.MAX_VALUE : raw;
                isAnyStarting = true;
            } else {
                states[position] = stateOf(chunk, tier);
                measure(position, tier, request);
            }
        }
    }

    /** Before level 3 a chunk may be starting for ever. */
    private boolean isStarting(final int chunk) {
        return isAwaited(chunk, Health.INITIALIZING) && cluster.level() >= RulesLevel.V0_3;
    }

    private boolean isAwaited(final int chunk, final Health health) {
        return chunks.health(chunk) == health.value()
                && chunks.adminState(chunk) == AdminState.IN_USE.value()
                && chunks.isolation(chunk) == 0;
    }

    private byte stateOf(final int chunk, final int tier) {
        if (!chunks.offers(chunk, tier)) {
            return WITHOUT_TIER;
        }
        return index.isEligible(chunk) ? TAKES : isAwaited(chunk, Health.DISCONNECTED) ? SILENT : UNUSABLE;
    }

    private void measure(final int position, final int tier, final PlacementRequest request) {
        final int chunk = order.chunk(position);
        final int spaceClass = request.limitedClass();
        final boolean protects = request.protects();
        final long freed = unsettled.allocated(position);
        final long freedPrioritized = unsettled.prioritized(position);
        now[position] = limits.room(chunk, spaceClass, protects);
        settled[position] =
                limits.roomWithout(chunk, spaceClass, protects, freed, freedPrioritized, unsettled.nominal(position));
        unsubscribed[position] =
                limits.roomWithout(chunk, spaceClass, protects, freed, freedPrioritized, Long.MAX_VALUE / 2);
        if (states[position] <= SILENT) {
            unsettledBytes += Math.min(freed, space.capacity(chunk, tier));
        }
        if (states[position] == SILENT) {
            silentRoomBytes += Math.max(0, now[position]);
        }
    }

    /** Room of the chunk at a position, bytes; zero or less: none. */
    long room(final int position, final If assumed) {
        final byte state = states[position];
        return switch (assumed) {
            case AS_IT_IS -> state == TAKES ? now[position] : 0;
            case BACK -> state <= SILENT ? now[position] : 0;
            case SETTLED -> state == TAKES ? settled[position] : 0;
            case BACK_AND_SETTLED -> state <= SILENT ? settled[position] : 0;
            case UNSUBSCRIBED -> state <= SILENT ? unsubscribed[position] : 0;
            case ALL_USABLE -> state <= UNUSABLE ? settled[position] : 0;
            case ALL_EMPTY -> state <= UNUSABLE ? Long.MAX_VALUE : 0;
        };
    }

    /** What is unsettled on the chunks that keep alive or are waited for, bytes. */
    long unsettledBytes() {
        return unsettledBytes;
    }

    long silentRoomBytes() {
        return silentRoomBytes;
    }

    boolean isAnyStarting() {
        return isAnyStarting;
    }
}
