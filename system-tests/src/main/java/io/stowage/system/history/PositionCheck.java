package io.stowage.system.history;

import java.util.Comparator;
import java.util.List;

/**
 * Checks that no acknowledged request has a lower log position than one that finished before it started. This finds a
 * lost write even if its value is overwritten before the next read.
 */
public final class PositionCheck {
    private PositionCheck() {}

    public static List<String> violations(final List<Operation> history) {
        final List<Operation> byStart =
                history.stream().filter(Operation::isAcknowledged).toList();
        final List<Operation> byEnd = byStart.stream()
                .sorted(Comparator.comparingLong(Operation::endNs))
                .toList();
        Operation highest = null;
        int ended = 0;
        for (final Operation operation : byStart) {
            for (; byEnd.get(ended).endNs() < operation.startNs(); ended++) {
                if (highest == null || byEnd.get(ended).position() > highest.position()) {
                    highest = byEnd.get(ended);
                }
            }
            if (highest != null && operation.position() < highest.position()) {
                return List.of("the log position went back\n  " + highest + "\n  " + operation);
            }
        }
        return List.of();
    }
}
