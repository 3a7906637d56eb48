package io.stowage.sim.simulation;

import io.stowage.client.space.ChunkListing;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.MovableSegments;
import io.stowage.client.space.Reposition;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.sim.simulation.ExtentRecord.Kind;
import io.stowage.sim.simulation.ExtentRecord.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/** One process of an {@link ExtentApplication}: follows the chunks, compares restarted disks with the table, and rebuilds and moves segments. */
final class ApplicationRepairs implements ChunkListing.Listener, MovableSegments {
    /** A segment to be copied elsewhere, and its extent as it was then. */
    private record Plan(ExtentRecord extent, int index, boolean isMove) {}

    private record RunningCopy(Reposition reposition, Plan plan, long endNs) {}

    private final World world;
    private final SafetyFleet fleet;
    private final ExtentApplication application;
    private final ExtentProtocol protocol;
    private final Map<Integer, Health> health = new HashMap<>();
    private final Map<Integer, Long> incarnations = new HashMap<>();
    private final Set<Integer> leaving = new TreeSet<>();
    private final Set<Integer> unverified = new TreeSet<>();

    /** The rebuilds and drains that wait or run, by extent. */
    private final Map<Long, Reposition> queued = new TreeMap<>();

    private final List<RunningCopy> copies = new ArrayList<>();

    ApplicationRepairs(
            final World world,
            final SafetyFleet fleet,
            final ExtentApplication application,
            final ExtentProtocol protocol) {
        this.world = world;
        this.fleet = fleet;
        this.application = application;
        this.protocol = protocol;
    }

    boolean isVerified(final int chunk) {
        return !unverified.contains(chunk);
    }

    boolean isCopying() {
        return !copies.isEmpty();
    }

    @Override
    public void onChunk(final ChunksReplyDecoder.RowsDecoder row) {
        note((int) row.chunk(), row.health(), row.adminState());
        if (!Objects.equals(incarnations.put((int) row.chunk(), row.incarnation()), row.incarnation())) {
            unverified.add((int) row.chunk());
        }
    }

    @Override
    public void onListed(final IntHashSet ids) {
        // No chunk is ever removed.
    }

    @Override
    public void onStateChanged(final ChunkStateChangedDecoder event) {
        note((int) event.chunk(), event.health(), event.adminState());
    }

    private void note(final int chunk, final Health state, final AdminState adminState) {
        health.put(chunk, state);
        leaving.remove(chunk);
        if (adminState != AdminState.IN_USE) {
            leaving.add(chunk);
        }
    }

    @Override
    public long[] extentsOn(final int chunk) {
        return application.table().values().stream()
                .filter(extent -> extent.indexOf(chunk) >= 0)
                .mapToLong(ExtentRecord::id)
                .toArray();
    }

    @Override
    public @Nullable Reposition move(final long id, final int chunk) {
        final ExtentRecord extent = application.table().get(id);
        return extent == null || extent.indexOf(chunk) < 0 || plan(extent) != null
                ? null
                : describe(new Plan(extent, extent.indexOf(chunk), true));
    }

    void begin(final Reposition reposition) {
        final long takesMs = world.between(50, world.chance(300) ? 5_000 : 800);
        copies.add(new RunningCopy(
                reposition, planOf(reposition), world.nowNs() + TimeUnit.MILLISECONDS.toNanos(takesMs)));
    }

    void poll() {
        unverified.removeIf(chunk -> fleet.isUp(chunk) && world.chance(70) && compare(chunk));
        for (final RunningCopy copy : List.copyOf(copies)) {
            if (world.nowNs() >= copy.endNs) {
                copies.remove(copy);
                queued.values().remove(copy.reposition);
                end(copy.reposition, copy.plan);
            }
        }
        queued.entrySet().removeIf(each -> {
            final ExtentRecord extent = application.table().get(each.getKey());
            return (extent == null || !planOf(each.getValue()).equals(plan(extent)))
                    && protocol.repositions().remove(each.getValue());
        });
        for (final ExtentRecord extent : List.copyOf(application.table().values())) {
            final Plan plan = plan(extent);
            if (extent.kind().width() - Long.bitCount(extent.stale())
                    < extent.kind().needed()) {
                if (world.chance(10)) {
                    world.seen.add("extent lost");
                    application.delete(extent);
                }
            } else if (plan != null && !queued.containsKey(extent.id())) {
                final Reposition reposition = describe(plan);
                queued.put(extent.id(), reposition);
                protocol.repositions().add(reposition);
            }
        }
    }

    private boolean compare(final int chunk) {
        for (final ExtentRecord extent : List.copyOf(application.table().values())) {
            final int index = extent.indexOf(chunk);
            if (index >= 0 && extent.parts().get(index).wipedIn != 0 && !extent.isStale(index)) {
                world.seen.add("wiped segment found");
                application.save(extent.withStale(index, world.nowNs()));
            }
        }
        return true;
    }

    private @Nullable Plan plan(final ExtentRecord extent) {
        Plan drain = null;
        for (int i = 0; i < extent.kind().width(); i++) {
            if (extent.isStale(i) || health.get(extent.chunk(i)) == Health.LOST) {
                return new Plan(extent, i, false);
            } else if (leaving.contains(extent.chunk(i))) {
                drain = new Plan(extent, i, true);
            }
        }
        return drain;
    }

    private static Plan planOf(final Reposition reposition) {
        return (Plan) Objects.requireNonNull(reposition.attachment());
    }

    private Reposition describe(final Plan plan) {
        final ExtentRecord extent = plan.extent;
        final Kind kind = extent.kind();
        final int chunk = extent.chunk(plan.index);
        final Reposition reposition = plan.isMove
                ? Reposition.move(kind.spaceClass(), chunk)
                : extent.isStale(plan.index)
                        ? Reposition.renew(kind.spaceClass(), chunk)
                        : Reposition.recover(kind.spaceClass(), chunk);
        if (kind.needed() > 1) {
            reposition.erasureCode(kind.needed(), kind.width() - kind.needed());
        } else {
            reposition.replicas(kind.width());
        }
        return reposition
                .segmentBytes(ExtentRecord.SEGMENT_BYTES)
                .localNode(application.attachedNode(extent))
                .sources(siblings(plan, false))
                .exclude(siblings(plan, true))
                .attach(plan);
    }

    private static int[] siblings(final Plan plan, final boolean stale) {
        return IntStream.range(0, plan.extent.kind().width())
                .filter(i -> i != plan.index && plan.extent.isStale(i) == stale)
                .map(plan.extent::chunk)
                .toArray();
    }

    private void end(final Reposition reposition, final Plan plan) {
        final ExtentRecord extent = plan.extent;
        final int destination = reposition.destination();
        final long sources = IntStream.range(0, extent.kind().width())
                .filter(i -> !extent.isStale(i) && extent.parts().get(i).wipedIn == 0 && fleet.isUp(extent.chunk(i)))
                .count();
        if (!extent.equals(application.table().get(extent.id()))
                || sources < extent.kind().needed()
                || !fleet.isUp(destination)) {
            protocol.endReposition(reposition, false);
        } else if (protocol.isInMaintenance(destination) && replacesCopy(plan)) {
            world.seen.add("copy into maintenance failed");
            protocol.endReposition(reposition, false);
        } else {
            world.seen.add(plan.isMove ? "moved " + reasonOf(reposition) : "rebuilt");
            // The destination has become unresponsive during the copy.
            final boolean isFault = !fleet.oracle().chunk(destination).isReachable();
            final Part part = new Part(destination, reposition.version());
            application.save(extent.with(plan.index, part, isFault, world.nowNs()));
            application.release(extent, extent.parts().get(plan.index));
            protocol.endReposition(reposition, true);
        }
    }

    private static String reasonOf(final Reposition move) {
        return move.isForSpread() ? "for spread" : move.isForLocality() ? "for locality" : "otherwise";
    }

    /** Whether a stop check may have counted on the segment: also that of a rebuild, if its chunk has come back. */
    private boolean replacesCopy(final Plan plan) {
        return plan.isMove || isBack(plan);
    }

    private boolean isBack(final Plan plan) {
        return !plan.extent.isStale(plan.index) && health.get(plan.extent.chunk(plan.index)) == Health.HEALTHY;
    }
}
