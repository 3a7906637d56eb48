package io.stowage.sim.simulation;

import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Tier;
import io.stowage.sim.simulation.ExtentRecord.Kind;
import io.stowage.sim.simulation.ExtentRecord.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One process of an {@link ExtentApplication}: sinks by the modes of the pools, pins and unpins, and asks to elevate whatever the mode is. */
final class ApplicationConversions {
    private record Request(ExtentRecord extent, Kind target, Purpose purpose) {}

    private record Running(Request request, List<Part> parts, long endNs) {}

    private final World world;
    private final SafetyFleet fleet;
    private final ExtentApplication application;
    private final ExtentProtocol protocol;
    private final Map<Integer, DrainMode> modes = new HashMap<>();
    private final Map<Long, Request> requested = new HashMap<>();
    private final List<Running> running = new ArrayList<>();

    ApplicationConversions(
            final World world,
            final SafetyFleet fleet,
            final ExtentApplication application,
            final ExtentProtocol protocol) {
        this.world = world;
        this.fleet = fleet;
        this.application = application;
        this.protocol = protocol;
    }

    void onMode(final int pool, final DrainMode mode) {
        modes.put(pool, mode);
    }

    void consider(final ExtentRecord extent) {
        final Kind kind = extent.kind();
        if (kind.tier() == Tier.CAPACITY) {
            request(new Request(extent, kind.in(Tier.PERFORMANCE, world.chance(150)), Purpose.ELEVATE));
        } else if (kind.isPinned() || world.chance(400)) {
            request(new Request(extent, kind.in(Tier.PERFORMANCE, !kind.isPinned()), Purpose.RECLASSIFY));
        } else if (modes.getOrDefault(kind.pool(), DrainMode.OFF) != DrainMode.OFF) {
            request(new Request(extent, kind.in(Tier.CAPACITY, false), Purpose.SINK));
        }
    }

    private void request(final Request request) {
        final ReserveRequest reserve = request.target.request(request.purpose);
        if (request.purpose == Purpose.RECLASSIFY) {
            Arrays.stream(request.extent.chunks()).forEach(reserve::existing);
        } else {
            reserve.localNode(application.attachedNode(request.extent));
        }
        requested.put(protocol.reserve(reserve, world.nowNs()), request);
    }

    /** False if the reply answers another request. */
    boolean onReserved(final long correlationId, final List<Part> parts) {
        final Request request = requested.remove(correlationId);
        if (request != null && !parts.isEmpty()) {
            running.add(new Running(
                    request, parts, world.nowNs() + TimeUnit.MILLISECONDS.toNanos(world.between(50, 2_000))));
        }
        return request != null;
    }

    /** The new layouts that are being written. */
    List<ExtentRecord> layouts() {
        return running.stream().map(each -> layout(each, 0)).toList();
    }

    private ExtentRecord layout(final Running conversion, final int moreFaults) {
        final ExtentRecord old = conversion.request.extent;
        return new ExtentRecord(
                old.id(), conversion.request.target, conversion.parts, 0, old.faults() + moreFaults, world.nowNs());
    }

    void poll() {
        for (final Running conversion : List.copyOf(running)) {
            if (world.nowNs() >= conversion.endNs) {
                running.remove(conversion);
                end(conversion);
            }
        }
    }

    private void end(final Running conversion) {
        final ExtentRecord old = conversion.request.extent;
        final boolean isSaved = old.equals(application.table().get(old.id()))
                && old.stale() == 0
                && old.parts().stream().allMatch(part -> part.wipedIn == 0 && fleet.isUp(part.chunk))
                && conversion.parts.stream()
                        .allMatch(part -> fleet.isUp(part.chunk) && !protocol.isInMaintenance(part.chunk));
        final FleetOracle oracle = fleet.oracle();
        // A destination has become unresponsive meanwhile.
        final boolean isFault = conversion.parts.stream()
                .anyMatch(part -> !oracle.chunk(part.chunk).isReachable());
        final ExtentRecord converted = layout(conversion, isFault ? 1 : 0);
        if (isSaved) {
            world.seen.add("converted: " + conversion.request.purpose);
            application.save(converted);
        }
        final ExtentRecord unused = isSaved ? old : converted;
        unused.parts().forEach(part -> application.release(unused, part));
    }
}
