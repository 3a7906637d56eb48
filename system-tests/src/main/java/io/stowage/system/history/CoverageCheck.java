package io.stowage.system.history;

import io.stowage.system.history.Operation.Audit;
import io.stowage.system.history.Operation.Read;
import io.stowage.system.history.Operation.Release;
import io.stowage.system.history.Operation.Reserve;
import io.stowage.system.history.Operation.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks that the history has enough acknowledged operations, from every client and of every kind, for the other checks
 * to be meaningful.
 */
public final class CoverageCheck {
    private static final int MIN_PER_CLIENT = 20;
    private static final List<String> KINDS =
            List.of("writes", "reads", "grants", "refusals for lack of space", "releases", "audits");

    private CoverageCheck() {}

    public static List<String> violations(final List<Operation> history) {
        final List<String> violations = new ArrayList<>();
        final Map<String, Integer> byClient = new TreeMap<>();
        history.forEach(each -> byClient.merge(each.client(), each.isAcknowledged() ? 1 : 0, Integer::sum));
        byClient.forEach((client, count) -> {
            if (count < MIN_PER_CLIENT) {
                violations.add("too few acknowledged operations: " + count + " of " + client);
            }
        });
        final Map<String, Long> byKind = acknowledgedByKind(history);
        KINDS.stream()
                .filter(kind -> !byKind.containsKey(kind))
                .forEach(kind -> violations.add("the history has no " + kind));
        return violations;
    }

    public static Map<String, Long> acknowledgedByKind(final List<Operation> history) {
        return history.stream()
                .filter(Operation::isAcknowledged)
                .collect(Collectors.groupingBy(CoverageCheck::kind, TreeMap::new, Collectors.counting()));
    }

    private static String kind(final Operation operation) {
        return switch (operation.action()) {
            case Write _ -> "writes";
            case Read _ -> "reads";
            case Reserve reserve -> reserve.chunks().isEmpty() ? "refusals for lack of space" : "grants";
            case Release _ -> "releases";
            case Audit _ -> "audits";
        };
    }
}
