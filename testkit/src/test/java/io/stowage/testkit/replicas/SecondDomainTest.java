package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SurvivalRuleRow;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.testkit.TestDisk;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a write under a survival rule reaches a second rack, and that no fault makes it wait for long. */
class SecondDomainTest extends TwoRacksFixture {
    @Test
    void shouldRepeatARefusedRequestInsteadOfMarkingTheLoneReplica() {
        final long id = written("old");
        final List<Integer> before = chunks(id);
        final int lone = lone(id);

        // The second round shows that the first refusal is not held against the disk.
        for (final String text : List.of("one", "two")) {
            final int sentBefore = network.sent.size();
            network.refuses = request ->
                    request.chunk() == lone && FaultyNetwork.isWrite(request) && writesTo(lone, sentBefore) == 1;
            stowage.await(write(id, 0, text));

            assertThat(writesTo(lone, sentBefore)).isEqualTo(2);
            assertThat(chunks(id)).isEqualTo(before);
            assertReplicas(id, text);
            advance(10);
        }
    }

    private long writesTo(final int chunk, final int from) {
        return network.sent.stream()
                .skip(from)
                .filter(request -> request.chunk() == chunk && FaultyNetwork.isWrite(request))
                .count();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRebuildTheLoneReplicaOfAFailingDiskBeforeTheAcknowledgement(final boolean hangs) {
        final long id = written("old");
        final int lone = lone(id);
        final String mainRack = mainRack(id);
        fail(hangs, request -> request.chunk() == lone);

        assertThat(timeOf(write(id, 0, "new"))).isLessThan(Duration.ofSeconds(15));

        assertSurvives(id, mainRack);
    }

    @Test
    void shouldRebuildALoneReplicaThatIsMissing() {
        final long id = written("old");
        final String mainRack = mainRack(id);
        storage(lone(id), Tier.CAPACITY).segments.clear();

        stowage.await(write(id, 0, "new"));

        assertSurvives(id, mainRack);
    }

    @Test
    void shouldRebuildALoneReplicaThatFailsTheProbeAfterARestart() {
        final long id = written("old");
        final int lone = lone(id);
        final String mainRack = mainRack(id);
        restart();
        network.refuses = request -> request.chunk() == lone && request.extent() == id;

        stowage.await(write(id, 0, "new"));

        assertSurvives(id, mainRack);
    }

    @Test
    void shouldNeedBothOfTwoReplicas() {
        final long id = allocate(ExtentKind.replicas(THIN, SIZE, 2));
        stowage.await(write(id, 0, "old"));
        final List<Integer> before = chunks(id);
        network.refuses = request -> request.chunk() == before.getFirst();

        stowage.await(write(id, 0, "new"));

        assertSurvives(id, rackOf(before.getLast()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWaitOnlyOnceForARackThatTakesNoRebuild(final boolean hangs) {
        final List<Long> ids = writtenIn("rack-1", 12);
        fail(hangs, request -> rackOf(request.chunk()).equals("rack-2"));

        assertThat(timeOf(write(ids.getFirst(), 0, "new"))).isBetween(Duration.ofSeconds(25), Duration.ofSeconds(35));
        assertThat(stowage.errors()).anyMatch(error -> error.toString().contains("in two failure domains"));
        Duration others = Duration.ZERO;
        for (final long id : ids.subList(1, ids.size())) {
            others = others.plus(timeOf(write(id, 0, "new")));
        }

        // Each of the two other disks gets its repetitions. A hung request also costs a timeout without the rule.
        assertThat(others).isLessThan(Duration.ofSeconds(20 + (hangs ? 5 * 11 : 0)));
    }

    @Test
    void shouldWaitAgainForARackThatHasRecovered() {
        final List<Long> ids = writtenIn("rack-1", 2);
        network.refuses = request -> rackOf(request.chunk()).equals("rack-2");
        stowage.await(write(ids.getFirst(), 0, "new"));
        network.heal();
        advance(310);
        final long id = ids.getLast();
        final int lone = lone(id);
        final String mainRack = mainRack(id);
        network.refuses = request -> request.chunk() == lone;

        stowage.await(write(id, 0, "new"));

        assertSurvives(id, mainRack);
    }

    @Test
    void shouldYieldToAKnownOutageAndReportTheExtentUntilItIsRefreshed() {
        final long id = written("old");
        final List<TestDisk> rack = stowage.rack(rackOf(lone(id)));
        rack.forEach(TestDisk::stop);
        advance(20);
        assertThat(unmet()).isZero();

        assertThat(timeOf(write(id, 0, "new"))).isLessThan(Duration.ofSeconds(1));
        advance(5);
        assertThat(unmet()).isOne();

        rack.forEach(TestDisk::start);
        awaitRepair(id);
        advance(5);
        assertThat(unmet()).isZero();
    }

    @Test
    void shouldStopWaitingWhenTheServerNoticesTheOutage() {
        final long id = written("old");
        stowage.rack(rackOf(lone(id))).forEach(TestDisk::stop);

        assertThat(timeOf(write(id, 0, "new"))).isLessThan(Duration.ofSeconds(20));
    }

    @Test
    void shouldNotWaitForAReplicaWhoseRackHasAnother() {
        final long id = written("old");
        assertGivesUpAtOnce(id, replicasIn(id, mainRack(id)).getFirst());
    }

    @Test
    void shouldNotWaitWithoutARule() {
        final long id = written("old");
        setRule(SurvivalRule.NONE);
        assertGivesUpAtOnce(id, lone(id));
    }

    private void assertGivesUpAtOnce(final long id, final int chunk) {
        network.refuses = request -> request.chunk() == chunk;

        assertThat(timeOf(write(id, 0, "new"))).isLessThan(Duration.ofSeconds(1));
        assertThat(chunks(id)).doesNotContain(chunk);
    }

    private void fail(final boolean hangs, final Predicate<SegmentRequest> requests) {
        if (hangs) {
            network.holds = requests;
        } else {
            network.refuses = requests;
        }
    }

    private void assertSurvives(final long id, final String rack) {
        network.heal();
        stowage.rack(rack).forEach(TestDisk::lose);
        assertThat(read(id, 0, 3)).isEqualTo("new");
    }

    private long unmet() {
        try (BlockingOperator operator = operator()) {
            return new SpreadQueries(operator)
                    .survivalRules().stream().mapToLong(SurvivalRuleRow::unmet).sum();
        }
    }
}
