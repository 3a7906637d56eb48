package io.stowage.system.history;

import io.stowage.system.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The operations of all clients. Thread-safe. */
public final class History {
    private final List<Operation> operations = new ArrayList<>();

    public synchronized void add(final Operation operation) {
        operations.add(operation);
    }

    /** All finished operations, in the order of their start, which the checks rely on. */
    public synchronized List<Operation> operations() {
        return operations.stream()
                .sorted(Comparator.comparingLong(Operation::startNs))
                .toList();
    }

    /** The history as it was known at this time: requests in flight have no answer. */
    public List<Operation> until(final long timeNs) {
        return operations().stream()
                .filter(each -> each.startNs() < timeNs)
                .map(each -> each.endNs() < timeNs
                        ? each
                        : new Operation(
                                each.client(),
                                each.member(),
                                each.startNs(),
                                timeNs,
                                Outcome.ABANDONED,
                                0,
                                each.action()))
                .toList();
    }

    public synchronized Operation latestAcknowledged() {
        return operations.reversed().stream()
                .filter(Operation::isAcknowledged)
                .findFirst()
                .orElseThrow();
    }

    /** The acknowledged operations that started after this time, newest first. */
    public synchronized List<Operation> acknowledgedSince(final long timeNs) {
        return operations.reversed().stream()
                .takeWhile(each -> each.endNs() > timeNs)
                .filter(each -> each.isAcknowledged() && each.startNs() > timeNs)
                .toList();
    }
}
