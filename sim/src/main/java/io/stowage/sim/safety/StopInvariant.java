package io.stowage.sim.safety;

import io.stowage.client.blocking.StopRequest;
import io.stowage.client.blocking.StopResult;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopBasis;
import io.stowage.codecs.StopMode;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks S14: a request to stop nodes is never approved if reads depend on them, or writes unless it allows that.
 * It also checks holds, which keep the
 * approved nodes in maintenance: at most one exists at a time, its approval stays valid, and it leaves no node in
 * maintenance when it ends.
 */
final class StopInvariant {
    /**
     * The time without a repeated request after which the server drops a request to hold nodes in maintenance that it
     * has not yet approved.
     */
    static final long UNCONFIRMED_MS = 35_000;

    /**
     * How long a node may stay in maintenance after the end time, because maintenance ends only with the server's next
     * tick.
     */
    private static final long TICK_MS = 700;

    private record ExtentKey(int em, long extent) {}

    /** What forbids a stop, as in {@link FleetOracle#dependsOn}. */
    private interface Dependence {
        boolean exists(ExtentRecord extent, Set<Integer> nodes, boolean seesWipes);
    }

    /** The expected state of an operator's exclusive request to stop nodes, which keeps them in maintenance. */
    private static final class Hold {
        private final long owner;
        private final Set<Integer> nodes;
        private boolean isConfirmed;
        private long untilMs;

        /**
         * Each extent's fault count as known when stopping the nodes was last approved; -1 if that approval does not
         * cover the extent.
         */
        private final Map<ExtentKey, Integer> knownFaults = new HashMap<>();

        /** The chunks that have been in service at some time since stopping the nodes was last approved. */
        private final Set<Integer> served = new HashSet<>();

        private Hold(final long owner, final Set<Integer> nodes) {
            this.owner = owner;
            this.nodes = new TreeSet<>(nodes);
        }
    }

    private final World world;
    private final List<ExtentApplication> ems;
    private final ReportDeadline deadline;

    /** For each node, the end time of maintenance that an operator set directly, not through a stop request. */
    private final Map<Integer, Long> manualMaintenance = new HashMap<>();

    private @Nullable Hold hold;

    StopInvariant(final World world, final List<ExtentApplication> ems, final ReportDeadline deadline) {
        this.world = world;
        this.ems = ems;
        this.deadline = deadline;
    }

    /**
     * Expects the node to be in manual maintenance until {@code untilMs}. A value of 0 ends its maintenance, including
     * any that a stop request holds it in.
     */
    void onMaintenance(final int node, final long untilMs) {
        manualMaintenance.put(node, untilMs);
        if (hold != null && untilMs == 0) {
            hold.nodes.remove(node);
            hold = hold.nodes.isEmpty() ? null : hold;
        }
    }

    /**
     * Checks the server's answer to a request to stop nodes, and updates which nodes it is expected to hold in
     * maintenance.
     */
    void onResult(
            final StopRequest request, final Set<Integer> nodes, final StopResult result, final FleetOracle oracle) {
        final boolean isApproved = result.answer() == StopAnswer.YES;
        if (isApproved) {
            checkApproval(nodes, result, request.allowBlockedWrites() ? oracle::dependsOn : oracle::writesDependOn);
        }
        final boolean locks = request.mode() == StopMode.LOCK || request.mode() == StopMode.HOLD;
        final Hold before = hold;
        if (before != null && before.owner != request.owner()) {
            if (!locks) {
                return;
            }
            require(
                    !isApprovalInForce(before),
                    "owner " + request.owner() + " got the lock while " + before.owner + " holds an approval");
        }
        hold = null;
        if (request.mode() != StopMode.HOLD) {
            return;
        }
        final Hold renewed = before != null && before.owner == request.owner() && before.nodes.equals(nodes)
                ? before
                : new Hold(request.owner(), nodes);
        require(
                !result.held() || isApproved || renewed.isConfirmed,
                "the nodes " + nodes + " are held without approval");
        require(
                result.held() || !(isApproved || isApprovalInForce(renewed)),
                "the approval for the nodes " + nodes + " is not held");
        if (result.held() || result.answer() == StopAnswer.PENDING) {
            hold = renewed;
            renewed.isConfirmed = result.held();
            renewed.untilMs = world.timestampMs()
                    + Math.min(request.durationMs(), result.held() ? Long.MAX_VALUE : UNCONFIRMED_MS);
        }
        if (isApproved) {
            remember(renewed, result, oracle);
        }
    }

    private void checkApproval(final Set<Integer> nodes, final StopResult result, final Dependence dependence) {
        for (final ExtentApplication em : ems) {
            final boolean hasCounted = hasCounted(em, result);
            for (final ExtentRecord extent : hasCounted ? em.sent.atReport().values() : List.<ExtentRecord>of()) {
                if (dependence.exists(extent, nodes, true)) {
                    throw wrongApproval("an approval", nodes, em, extent);
                }
            }
            for (final ExtentRecord extent : em.table().values()) {
                final ExtentRecord known = em.sent.atHeartbeat().get(extent.id());
                final boolean mustBeKnown = hasCounted
                        ? deadline.isDue(em, extent)
                        : extent.faults() == (known == null ? 0 : known.faults());
                if (mustBeKnown && dependence.exists(extent, nodes, false)) {
                    throw wrongApproval(
                            hasCounted ? "a late approval" : "an approval without a count", nodes, em, extent);
                }
            }
        }
    }

    private void remember(final Hold confirmed, final StopResult result, final FleetOracle oracle) {
        confirmed.knownFaults.clear();
        confirmed.served.clear();
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent :
                    (hasCounted(em, result) ? em.sent.atReport() : em.sent.atHeartbeat()).values()) {
                confirmed.knownFaults.put(
                        new ExtentKey(em.id, extent.id()),
                        oracle.isServedWithout(extent, confirmed.nodes, false) ? extent.faults() : -1);
            }
        }
        checkHeld(confirmed, oracle);
    }

    private static boolean hasCounted(final ExtentApplication em, final StopResult result) {
        return result.ems().stream().anyMatch(row -> row.em() == em.id && row.basis() == StopBasis.COUNTED);
    }

    private boolean isApprovalInForce(final Hold some) {
        return some.isConfirmed && world.timestampMs() < some.untilMs;
    }

    /**
     * Checks that exactly the expected nodes are in maintenance, and that nodes approved and held for a stop are still
     * safe to stop. Called after each step.
     */
    void check(final FleetOracle oracle) {
        final long nowMs = world.timestampMs();
        for (final ChunkFacts chunk : oracle.chunks()) {
            final long manualUntilMs = manualMaintenance.getOrDefault(chunk.node(), 0L);
            final long heldUntilMs = hold != null && hold.nodes.contains(chunk.node()) ? hold.untilMs : 0;
            final boolean isWanted = nowMs < manualUntilMs || (nowMs < heldUntilMs && hold != null && hold.isConfirmed);
            if (chunk.isInMaintenance() ? nowMs > Math.max(manualUntilMs, heldUntilMs) + TICK_MS : isWanted) {
                throw new InvariantBroken(
                        "S14",
                        "node " + chunk.node()
                                + (isWanted ? " has left its maintenance early" : " was left in maintenance"));
            }
        }
        if (hold != null && isApprovalInForce(hold)) {
            world.seen.add("step under a held yes");
            checkHeld(hold, oracle);
        }
    }

    /**
     * Checks that stopping the nodes of an approved request would still make no extent unreadable. An extent is exempt
     * if it was already unreadable without them at the approval, has had a fault that the approval could not know of,
     * or has a chunk that left service since.
     */
    private void checkHeld(final Hold confirmed, final FleetOracle oracle) {
        for (final ChunkFacts chunk : oracle.chunks()) {
            if (chunk.isInService()) {
                confirmed.served.add(chunk.id());
            }
        }
        for (final ExtentApplication em : ems) {
            for (final ExtentRecord extent : em.table().values()) {
                final ExtentKey key = new ExtentKey(em.id, extent.id());
                if (Arrays.stream(extent.chunks())
                        .anyMatch(id -> confirmed.served.contains(id)
                                && !oracle.chunk(id).isInService())) {
                    confirmed.knownFaults.put(key, -1);
                } else if (extent.faults() == confirmed.knownFaults.getOrDefault(key, 0)
                        && oracle.dependsOn(extent, confirmed.nodes, false)) {
                    throw wrongApproval("a held approval", confirmed.nodes, em, extent);
                }
            }
        }
    }

    private static InvariantBroken wrongApproval(
            final String answer, final Set<Integer> nodes, final ExtentApplication em, final ExtentRecord extent) {
        return new InvariantBroken(
                "S14",
                answer + " for the nodes " + nodes + ", but extent manager " + em.id + " needs them for " + extent);
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new InvariantBroken("S14", otherwise);
        }
    }
}
