package io.stowage.common.series;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CachingChannel;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.Selection;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.journal.ItemResult;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MissingSegments;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recording of one series. It follows its subject through the replay, and reads its figure. */
final class Track {
    private final SeriesRequest request;
    private final Steps steps;

    /** Null while the subject does not exist. */
    private @Nullable Scope scope;

    private @Nullable Scope lastFound;
    private String whyNotFound = "nothing was logged";
    private @Nullable Reading last;
    private long eventCount;

    Track(final SeriesRequest request, final int maxPoints) {
        this.request = request;
        steps = new Steps(maxPoints);
    }

    /** Looks the subject up again. A name follows a replaced disk, and a renamed node is still found by its ID. */
    void findSubject(final Fleet fleet) {
        scope = find(request.subject(), fleet);
        if (scope == null && lastFound != null) {
            scope = find(new Subject(lastFound.kind(), Integer.toString(lastFound.id())), fleet);
        }
        if (scope != null) {
            lastFound = scope;
        }
    }

    private @Nullable Scope find(final Subject subject, final Fleet fleet) {
        try {
            return Scope.of(subject, fleet);
        } catch (final ToolException notFound) {
            whyNotFound = String.valueOf(notFound.getMessage());
            return null;
        }
    }

    void count(final int templateId, final List<ItemResult> items) {
        final Scope current = scope;
        if (current == null) {
            return;
        }
        for (final ItemResult item : items) {
            if (request.figure() == Figure.PLACED) {
                for (final List<Integer> extent : item.extents()) {
                    eventCount +=
                            extent.stream().filter(current.chunks()::contains).count();
                }
            } else if (templateId == ReserveForAllocationDecoder.TEMPLATE_ID
                    && item.isRefused()
                    && includesPool(current, item.pool())) {
                eventCount++;
            }
        }
    }

    private static boolean includesPool(final Scope scope, final int requestedPool) {
        return scope.kind() == Subject.Kind.CLUSTER
                || (requestedPool == 0 ? scope.name().equals(Protocol.DEFAULT_POOL) : scope.id() == requestedPool);
    }

    void read(final BlockingQueries state, final long timeMs, final long position, final boolean haveStatesChanged) {
        if (scope == null) {
            return;
        }
        final Figure figure = request.figure();
        final boolean isOfStates = figure == Figure.STATE || figure == Figure.UNRESPONSIVE;
        final long value = isOfStates && !haveStatesChanged && last != null ? last.value() : value(state, scope);
        final long initial = figure.isCounter() ? 0 : value;
        last = new Reading(timeMs, position, value, last == null ? initial : last.value());
    }

    /** Adds the reading that {@link #read} has just taken to the series. */
    void keepReading() {
        if (scope != null && last != null) {
            steps.add(last);
        }
    }

    private long value(final BlockingQueries state, final Scope current) {
        return switch (request.figure()) {
            case ALLOCATED -> space(state, current).allocated();
            case CAPACITY -> space(state, current).capacity();
            case FREE -> space(state, current).free();
            case STATE ->
                problems(state, current)
                        .mapToLong(chunk -> ChunkCondition.of(chunk).ordinal())
                        .max()
                        .orElse(ChunkCondition.HEALTHY.ordinal());
            case UNRESPONSIVE ->
                problems(state, current).filter(FleetSearch::isDead).count();
            case MISSING -> {
                final BlockingQueries ems = CachingChannel.around(state);
                yield MissingSegments.of(
                                new ManagerQueries(ems).recovery(),
                                new ManagerQueries(ems).obstacles(),
                                new ManagerQueries(ems).holdings())
                        .segments();
            }
            case COPIES -> new ClusterQueries(state).steering().repositions();
            case PLACED, REFUSALS -> eventCount;
        };
    }

    private static Stream<ChunkRow> problems(final BlockingQueries state, final Scope current) {
        return new FleetQueries(state)
                .problems().chunks().stream().filter(chunk -> current.chunks().contains(chunk.chunk()));
    }

    private record Space(long capacity, long allocated) {
        static final Space NONE = new Space(0, 0);

        long free() {
            return Math.max(0, capacity - allocated);
        }

        Space plus(final Space other) {
            return new Space(capacity + other.capacity, allocated + other.allocated);
        }
    }

    /** Uses the engine's totals for the cluster and for a pool, because listing all chunks each second is too slow. */
    private Space space(final BlockingQueries state, final Scope current) {
        return switch (current.kind()) {
            case CLUSTER -> {
                final ClusterStatus all = state.status();
                yield ofTier(Tier.CAPACITY, all.capacityBytes(), all.capacityAllocated())
                        .plus(ofTier(Tier.PERFORMANCE, all.performanceBytes(), all.performanceAllocated()));
            }
            case POOL ->
                new CapacityQueries(state)
                        .poolTiers().stream()
                                .filter(pool -> pool.pool() == current.id())
                                .map(this::ofPool)
                                .reduce(Space.NONE, Space::plus);
            case NODE ->
                sum(new FleetQueries(state)
                        .selected(Selection.NODE, current.id())
                        .space());
            case CHUNK -> sum(state.space(current.id()));
        };
    }

    private Space ofPool(final PoolTiersRow pool) {
        return ofTier(Tier.CAPACITY, pool.capacityBytes(), pool.capacityAllocatedBytes())
                .plus(ofTier(Tier.PERFORMANCE, pool.performanceBytes(), pool.performanceAllocatedBytes()));
    }

    private Space sum(final List<SpaceRow> rows) {
        return rows.stream()
                .map(row -> ofTier(row.tier(), row.capacity(), row.allocated()))
                .reduce(Space.NONE, Space::plus);
    }

    private Space ofTier(final Tier tier, final long capacity, final long allocated) {
        return request.tier() == null || request.tier() == tier ? new Space(capacity, allocated) : Space.NONE;
    }

    Series series() {
        if (lastFound == null || steps.size() == 0) {
            throw new ToolException("throughout this part of the journal: " + whyNotFound);
        }
        return new Series(
                request.figure(),
                lastFound.label(),
                lastFound.name(),
                steps.shownStepMs(),
                steps.points(request.figure().isCounter()),
                LargestChanges.of(request.figure(), steps.readings()));
    }
}
