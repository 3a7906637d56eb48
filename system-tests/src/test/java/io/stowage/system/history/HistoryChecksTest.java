package io.stowage.system.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.history.Operation.Action;
import io.stowage.system.history.Operation.Audit;
import io.stowage.system.history.Operation.Outcome;
import io.stowage.system.history.Operation.Read;
import io.stowage.system.history.Operation.Release;
import io.stowage.system.history.Operation.Reserve;
import io.stowage.system.history.Operation.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryChecksTest {
    private final History history = new History();

    @Test
    void shouldAgreeWithAnExhaustiveSearch() {
        int linearizable = 0;
        for (int seed = 0; seed < 3000; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final History generated = new History();
            for (int i = 0; i < 6; i++) {
                final boolean isWrite = i < 3;
                final int start = random.nextInt(12) + (isWrite ? 0 : 4);
                final Outcome outcome = isWrite && random.nextInt(3) == 0 ? Outcome.ABANDONED : Outcome.ACKNOWLEDGED;
                generated.add(new Operation(
                        "client" + i,
                        0,
                        start,
                        start + random.nextLong(6),
                        outcome,
                        0,
                        isWrite ? write(i) : read(random.nextInt(3))));
            }
            final boolean expected = hasLinearization(generated.operations(), -1);
            assertThat(RegisterCheck.violations(generated.operations()).isEmpty())
                    .as("seed %d", seed)
                    .isEqualTo(expected);
            linearizable += expected ? 1 : 0;
        }
        assertThat(linearizable).isBetween(300, 2700);
    }

    @Test
    void shouldRejectALostWrite() {
        acknowledged("a", 0, 10, write(1));
        acknowledged("a", 0, 20, write(2));
        acknowledged("b", 1, 30, read(1));
        assertThat(registerViolations()).singleElement().asString().contains("not linearizable");
    }

    @Test
    void shouldKeepRegistersApart() {
        acknowledged("a", 0, 10, new Write(0, 1));
        acknowledged("a", 0, 20, new Write(1, 2));
        acknowledged("a", 0, 30, new Read(List.of(1L, 2L)));
        assertThat(registerViolations()).isEmpty();
        acknowledged("a", 0, 40, new Read(List.of(1L, 1L)));
        assertThat(registerViolations()).hasSize(1);
    }

    @Test
    void shouldRejectTheEffectOfARefusedWrite() {
        add("a", 0, 10, Outcome.REFUSED, write(1));
        acknowledged("b", 0, 20, read(1));
        assertThat(registerViolations()).singleElement().asString().contains("refused");
    }

    @ParameterizedTest(name = "sent to member {0}, then member {1} leads, and the read returns {2}")
    @CsvSource({"0, 1, 2, false", "0, 1, 3, true", "0, 0, 2, true", "2, 1, 2, true"})
    void shouldRejectAnAbandonedWriteOnlyIfItOutlivesItsLeader(
            final int sentTo, final int nextLeader, final int value, final boolean isValid) {
        acknowledged("a", 0, 10, write(1));
        add("a", sentTo, 20, Outcome.ABANDONED, write(2));
        acknowledged("b", nextLeader, 30, read(1));
        acknowledged("b", nextLeader, 40, write(3));
        acknowledged("b", nextLeader, 50, read(value));
        assertThat(registerViolations().isEmpty()).isEqualTo(isValid);
    }

    @Test
    void shouldAcceptAnAbandonedWriteThatTheNextLeaderInherits() {
        acknowledged("a", 0, 10, write(1));
        add("a", 0, 20, Outcome.ABANDONED, write(2));
        acknowledged("b", 1, 30, new Release());
        acknowledged("b", 1, 40, read(2));
        assertThat(registerViolations()).isEmpty();
    }

    @Test
    void shouldIgnoreAnswersAfterTheEndOfAHistory() {
        acknowledged("a", 0, 10, write(1));
        acknowledged("a", 0, 20, read(7));
        assertThat(RegisterCheck.violations(history.until(22))).isEmpty();
        assertThat(RegisterCheck.violations(history.until(30))).hasSize(1);
    }

    @Test
    void shouldRejectALowerPositionUnlessItIsConcurrent() {
        history.add(new Operation("a", 0, 10, 20, Outcome.ACKNOWLEDGED, 200, write(1)));
        history.add(new Operation("b", 0, 15, 25, Outcome.ACKNOWLEDGED, 100, write(2)));
        assertThat(PositionCheck.violations(history.operations())).isEmpty();
        history.add(new Operation("b", 1, 30, 35, Outcome.ACKNOWLEDGED, 150, write(3)));
        assertThat(PositionCheck.violations(history.operations())).hasSize(1);
    }

    @Test
    void shouldRejectASecondGrantUnlessItsHolderMayHaveReleasedTheFirst() {
        acknowledged("a", 0, 10, new Reserve(List.of(1, 2)));
        acknowledged("b", 0, 20, new Release());
        acknowledged("b", 1, 40, new Reserve(List.of(2, 3)));
        assertThat(spaceViolations()).singleElement().asString().contains("granted twice", "chunk 2");
        add("a", 1, 42, Outcome.ABANDONED, new Release());
        assertThat(spaceViolations()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "2, false"})
    void shouldRequireTheAccountingToCoverTheGrantsWithinTheCapacity(final long allocated, final boolean isValid) {
        acknowledged("a", 0, 10, new Reserve(List.of(1)));
        acknowledged("b", 0, 12, new Audit(Map.of(1, 0L)));
        acknowledged("b", 0, 20, new Audit(Map.of(1, allocated)));
        assertThat(spaceViolations().isEmpty()).isEqualTo(isValid);
    }

    @Test
    void shouldRequireFullChunksAndAcknowledgementsForEveryClient() {
        for (int i = 0; i < 4; i++) {
            List.of(write(i), read(i), new Reserve(List.of(1)), new Release(), new Audit(Map.of()))
                    .forEach(action -> acknowledged("a", 0, 0, action));
        }
        assertThat(CoverageCheck.violations(history.operations()))
                .containsExactly("the history has no refusals for lack of space");
        acknowledged("a", 0, 0, new Reserve(List.of()));
        assertThat(CoverageCheck.violations(history.operations())).isEmpty();
        add("b", 0, 0, Outcome.ABANDONED, write(9));
        assertThat(CoverageCheck.violations(history.operations()))
                .containsExactly("too few acknowledged operations: 0 of b");
    }

    private static boolean hasLinearization(final List<Operation> operations, final long value) {
        for (final Operation first : operations) {
            final List<Operation> rest = new ArrayList<>(operations);
            rest.remove(first);
            if (rest.stream().noneMatch(other -> other.isAcknowledged() && other.endNs() < first.startNs())
                    && (first.action() instanceof Write write
                            ? hasLinearization(rest, write.value())
                            : first.action().equals(read(value)) && hasLinearization(rest, value))) {
                return true;
            }
        }
        return operations.isEmpty();
    }

    private List<String> registerViolations() {
        return RegisterCheck.violations(history.operations());
    }

    private List<String> spaceViolations() {
        return SpaceCheck.violations(history.operations(), 1);
    }

    private void acknowledged(final String client, final int member, final long start, final Action action) {
        add(client, member, start, Outcome.ACKNOWLEDGED, action);
    }

    private void add(
            final String client, final int member, final long start, final Outcome outcome, final Action action) {
        history.add(new Operation(client, member, start, start + 5, outcome, 0, action));
    }

    private static Action write(final long value) {
        return new Write(0, value);
    }

    private static Action read(final long value) {
        return new Read(List.of(value));
    }
}
