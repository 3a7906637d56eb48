package io.stowage.system.history;

import io.stowage.system.history.Operation.Audit;
import io.stowage.system.history.Operation.Release;
import io.stowage.system.history.Operation.Reserve;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that no space is granted twice, and that the accounting covers all grants. A client counts as holding a
 * segment from the acknowledgement of its reservation until it starts its next release, even if that release fails.
 */
public final class SpaceCheck {
    private record Holding(int chunk, long fromNs, long untilNs) {}

    private SpaceCheck() {}

    public static List<String> violations(final List<Operation> history, final int segmentsPerChunk) {
        final List<Holding> holdings = holdings(history);
        final List<String> violations = new ArrayList<>();
        for (final Operation operation : history) {
            if (operation.isAcknowledged() && operation.action() instanceof Reserve reserve) {
                for (final int chunk : reserve.chunks()) {
                    final long held = heldThroughout(holdings, chunk, operation.endNs(), operation.endNs());
                    if (held > segmentsPerChunk) {
                        violations.add(
                                "space was granted twice: clients hold %d of the %d segments of chunk %d after %s"
                                        .formatted(held, segmentsPerChunk, chunk, operation));
                    }
                }
            } else if (operation.isAcknowledged() && operation.action() instanceof Audit audit) {
                audit.segments().forEach((chunk, allocated) -> {
                    final long held = heldThroughout(holdings, chunk, operation.startNs(), operation.endNs());
                    if (allocated < held || allocated > segmentsPerChunk) {
                        violations.add(
                                "the accounting is wrong: clients hold %d of the %d segments of chunk %d during %s"
                                        .formatted(held, segmentsPerChunk, chunk, operation));
                    }
                });
            }
        }
        return violations;
    }

    private static List<Holding> holdings(final List<Operation> history) {
        final List<Holding> holdings = new ArrayList<>();
        final Map<String, Long> nextReleaseNs = new HashMap<>();
        for (final Operation operation : history.reversed()) {
            if (operation.action() instanceof Release) {
                nextReleaseNs.put(operation.client(), operation.startNs());
            } else if (operation.isAcknowledged() && operation.action() instanceof Reserve reserve) {
                final long untilNs = nextReleaseNs.getOrDefault(operation.client(), Long.MAX_VALUE);
                reserve.chunks().forEach(chunk -> holdings.add(new Holding(chunk, operation.endNs(), untilNs)));
            }
        }
        return holdings;
    }

    private static long heldThroughout(
            final List<Holding> holdings, final int chunk, final long fromNs, final long untilNs) {
        return holdings.stream()
                .filter(each -> each.chunk() == chunk && each.fromNs() <= fromNs && each.untilNs() > untilNs)
                .count();
    }
}
