package io.stowage.testkit.replicas;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.SurvivalRule;
import io.stowage.testkit.TestStowage;
import io.stowage.testkit.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;

/** Two racks that must survive the loss of one, so that three replicas lie 2+1. The timeouts are the defaults. */
abstract class TwoRacksFixture extends ReplicaFixture {
    private static final Duration TICK = Duration.ofMillis(50);

    private long ticks;

    TwoRacksFixture() {
        settings = context -> context.timeoutNs(Duration.ofMinutes(1).toNanos());
    }

    @Override
    TestStowage newCluster() {
        return new TestStowage(Topology.racks(2, 3, 1));
    }

    @BeforeEach
    void requireRackSurvival() {
        stowage.onTick(() -> ticks++);
        setRule(SurvivalRule.RACK);
    }

    final BlockingOperator operator() {
        return BlockingOperator.connect(stowage.session().senderId(0), TIMEOUT.toNanos());
    }

    final void setRule(final SurvivalRule rule) {
        try (BlockingOperator operator = operator()) {
            operator.configure(ConfigKey.SURVIVE_LOSS_OF, rule.value()).orThrow();
        }
        advance(5);
    }

    final String rackOf(final int chunk) {
        return stowage.disk(chunk).rack();
    }

    final List<Integer> replicasIn(final long id, final String rack) {
        return chunks(id).stream().filter(chunk -> rackOf(chunk).equals(rack)).toList();
    }

    /** Returns the rack with two of an extent's replicas. */
    final String mainRack(final long id) {
        return replicasIn(id, "rack-1").size() == 2 ? "rack-1" : "rack-2";
    }

    /** Returns the chunk of the replica that is alone in its rack. */
    final int lone(final long id) {
        return chunks(id).stream()
                .filter(chunk -> !rackOf(chunk).equals(mainRack(id)))
                .findAny()
                .orElseThrow();
    }

    /** Returns written extents that have two replicas in a rack. */
    final List<Long> writtenIn(final String mainRack, final int count) {
        final List<Long> ids = new ArrayList<>();
        while (ids.size() < count) {
            final long id = written("old");
            if (mainRack(id).equals(mainRack)) {
                ids.add(id);
            }
        }
        return ids;
    }

    /** Waits for a call to succeed, and returns how long that took. */
    final Duration timeOf(final CompletableFuture<?> call) {
        final long start = ticks;
        stowage.await(call);
        return TICK.multipliedBy(ticks - start);
    }
}
