package io.stowage.system.history;

import io.stowage.system.history.Operation.Outcome;
import io.stowage.system.history.Operation.Read;
import io.stowage.system.history.Operation.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the registers are linearizable.
 *
 * <p>Values are unique, so no search is needed. In a linearization, a write and the reads of its value are adjacent. One exists unless a read
 * precedes its write, or two such groups each have an operation that precedes one of the other.
 *
 * <p>Linearizability alone lets an abandoned write take effect at any later time. Here it has a deadline if it was sent to a known leader, that
 * is, to the member that acknowledged the client's previous request. A different member that acknowledges a request started after the client
 * gave up must lead a later term. The write takes effect before the first such acknowledgement, or never.
 */
public final class RegisterCheck {
    private RegisterCheck() {}

    public static List<String> violations(final List<Operation> history) {
        final List<String> violations = new ArrayList<>();
        final Map<Write, Group> groups = writes(history);
        for (final Operation operation : history) {
            if (operation.isAcknowledged() && operation.action() instanceof Read read) {
                for (int register = 0; register < read.values().size(); register++) {
                    final Group group =
                            groups.get(new Write(register, read.values().get(register)));
                    if (group == null || operation.endNs() < group.write.startNs()) {
                        violations.add("register " + register + " has a value that was refused or not yet written: "
                                + operation);
                    } else {
                        group.add(operation);
                    }
                }
            }
        }
        groups.values().stream()
                .filter(group -> group.tookEffect)
                .sorted(Comparator.comparingLong(Group::firstEndNs))
                .collect(Collectors.groupingBy(group -> group.register))
                .values()
                .forEach(register -> findConflicts(register, violations));
        return violations;
    }

    private static Map<Write, Group> writes(final List<Operation> history) {
        final Map<Write, Group> groups = new HashMap<>();
        final Map<String, Operation> latest = new HashMap<>();
        for (final Operation operation : history) {
            final Operation previous = latest.put(operation.client(), operation);
            if (operation.action() instanceof Write write && operation.outcome() != Outcome.REFUSED) {
                final Operation end = operation.isAcknowledged() ? operation : deadline(operation, previous, history);
                groups.put(write, new Group(write.register(), operation, end));
            }
        }
        return groups;
    }

    private static @Nullable Operation deadline(
            final Operation abandoned, final @Nullable Operation previous, final List<Operation> history) {
        if (previous == null || !previous.isAcknowledged() || previous.member() != abandoned.member()) {
            return null;
        }
        return history.stream()
                .filter(each -> each.isAcknowledged()
                        && each.startNs() > abandoned.endNs()
                        && each.member() != Operation.NO_MEMBER
                        && each.member() != abandoned.member())
                .min(Comparator.comparingLong(Operation::endNs))
                .orElse(null);
    }

    private static void findConflicts(final List<Group> byFirstEnd, final List<String> violations) {
        for (int i = 0; i < byFirstEnd.size(); i++) {
            final Group older = byFirstEnd.get(i);
            byFirstEnd.subList(i + 1, byFirstEnd.size()).stream()
                    .takeWhile(newer -> newer.precedes(older))
                    .filter(older::precedes)
                    .findFirst()
                    .ifPresent(newer -> violations.add(
                            "not linearizable: each of these writes must precede the other" + older + newer));
        }
    }

    /** A write and the reads of its value. */
    private static final class Group {
        private final int register;
        private final Operation write;
        private @Nullable Operation firstToEnd;
        private Operation lastToStart;
        private boolean tookEffect;

        Group(final int register, final Operation write, final @Nullable Operation end) {
            this.register = register;
            this.write = write;
            firstToEnd = end;
            lastToStart = write;
            tookEffect = write.isAcknowledged();
        }

        void add(final Operation read) {
            tookEffect = true;
            if (read.endNs() < firstEndNs()) {
                firstToEnd = read;
            }
            if (read.startNs() > lastToStart.startNs()) {
                lastToStart = read;
            }
        }

        long firstEndNs() {
            return firstToEnd == null ? Long.MAX_VALUE : firstToEnd.endNs();
        }

        boolean precedes(final Group other) {
            return firstEndNs() < other.lastToStart.startNs();
        }

        @Override
        public String toString() {
            return "\n  " + write + "\n    due by    " + firstToEnd + "\n    last seen " + lastToStart;
        }
    }
}
