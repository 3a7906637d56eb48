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

    /** Returns all finished operations, sorted by start time. The checks rely on this order. */
    public synchronized List<Operation> operations() {
        return operations.stream()
                .sorted(Comparator.comparingLong(Operation::startNs))
                .toList();
    }

    /** Returns the history as it was known at {@code timeNs}. Requests then in flight count as abandoned. */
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

    /** Returns when each write that started after {@code timeNs} was acknowledged, in ascending order. */
    public long[] writeTimesSince(final long timeNs) {
        return acknowledgedSince(timeNs).stream()
                .filter(each -> each.action() instanceof Operation.Write)
                .mapToLong(Operation::endNs)
                .sorted()
                .toArray();
    }

    /** Returns the acknowledged operations that started after {@code timeNs}, newest first. */
    public synchronized List<Operation> acknowledgedSince(final long timeNs) {
        return operations.reversed().stream()
                .takeWhile(each -> each.endNs() > timeNs)
                .filter(each -> each.isAcknowledged() && each.startNs() > timeNs)
                .toList();
    }
}
