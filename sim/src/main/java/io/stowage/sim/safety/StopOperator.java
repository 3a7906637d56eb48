package io.stowage.sim.safety;

import io.stowage.client.blocking.StopRequest;
import io.stowage.client.blocking.StopResult;
import io.stowage.client.blocking.internal.QuerySender;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.World;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated operator that asks through the SDK whether random sets of nodes may stop, sometimes taking the stop lock
 * and holding the nodes in maintenance. It may reboot them, and then releases the lock or crashes.
 */
final class StopOperator {
    private static final List<StopMode> MODES =
            List.of(StopMode.CHECK, StopMode.CHECK, StopMode.LOCK, StopMode.HOLD, StopMode.HOLD, StopMode.HOLD);

    private final World world;
    private final SafetyFleet fleet;
    private final StopInvariant invariant;
    private long owner;
    private @Nullable StopRequest request;

    /**
     * The level of the failure domain that the request names. Its path is in {@code domain}, which is empty if the
     * request names none.
     */
    private int level;

    private String domain = "";

    StopOperator(final World world, final SafetyFleet fleet, final StopInvariant invariant) {
        this.world = world;
        this.fleet = fleet;
        this.invariant = invariant;
        owner = world.between(1, 1L << 62);
    }

    void poll() {
        if (request == null && world.chance(40)) {
            request = anyRequest();
        }
        final StopRequest current = request;
        if (current == null || !world.chance(400)) {
            return;
        }
        final Set<Integer> nodes = new TreeSet<>(current.nodes());
        fleet.oracle().chunks().stream()
                .filter(chunk -> chunk.domains().get(level).equals(domain))
                .forEach(chunk -> nodes.add(chunk.node()));
        final StopResult result = send(current, nodes);
        if (result.held() && world.drawAndCountFault("held nodes rebooted", 20)) {
            fleet.reboot(nodes);
        }
        final boolean mayProceed = result.answer() == StopAnswer.PENDING || result.answer() == StopAnswer.YES;
        if (world.drawAndCountFault("operator died", 8)) {
            owner = world.between(1, 1L << 62);
            request = null;
        } else if (world.chance(result.held() || result.answer() == StopAnswer.PENDING ? 40 : mayProceed ? 150 : 700)) {
            request = world.chance(300) ? anyRequest() : null;
            if (request == null) {
                send(StopRequest.release(owner), Set.of());
            }
        }
    }

    private StopResult send(final StopRequest current, final Set<Integer> nodes) {
        final StopResult result = fleet.queries.safety().checkStop(current);
        if (!result.outcome().isOk()) {
            count("stop refused: ", result.outcome().reason());
            return result;
        }
        invariant.onResult(current, nodes, result, fleet.oracle());
        if (current.mode() != StopMode.RELEASE) {
            count(result.held() ? "stop held: " : "stop: ", result.answer());
            result.ems().forEach(em -> count("stop basis: ", em.basis()));
        }
        return result;
    }

    private void count(final String what, final Enum<?> value) {
        world.seen.add(what + value.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    /** Sends or repeats a request to stop the nodes of the given chunks, even if that blocks writes. */
    void request(final StopMode mode, final long durationMs, final List<Integer> chunks) {
        final List<Integer> nodes = chunks.stream().map(fleet::nodeOf).toList();
        send(new StopRequest(owner, mode, durationMs, "operator", 0, nodes, true), new TreeSet<>(nodes));
    }

    private StopRequest anyRequest() {
        final ChunkFacts chunk = fleet.oracle().chunk(fleet.anyChunk());
        level = 2 + world.below(3);
        final int domainId = !world.chance(300)
                ? 0
                : new QuerySender(fleet.queries)
                        .readChunks(row -> (int) (level == 2 ? row.brick() : level == 3 ? row.rack() : row.zone()))
                        .get(chunk.id() - 1);
        domain = domainId == 0 ? "" : chunk.domains().get(level);
        final int nodes = (domainId == 0 ? 1 : 0) + (world.chance(400) ? 1 + world.below(2) : 0);
        final StopMode mode = MODES.get(world.below(MODES.size()));
        final long durationMs = world.chance(150) ? 50_000 : world.between(500, 6_000);
        // Not a further draw, which would change the recorded histories that once failed.
        final boolean allowsBlockedWrites = durationMs % 2 == 0;
        return new StopRequest(
                owner,
                mode,
                durationMs,
                "operator",
                domainId,
                Stream.generate(fleet::anyNode).limit(nodes).toList(),
                allowsBlockedWrites);
    }
}
