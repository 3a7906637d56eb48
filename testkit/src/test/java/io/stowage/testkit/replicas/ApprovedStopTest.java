package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.StopRequest;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.testkit.TestDisk;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a stop check uses the write quorum of {@code Replicas}, and that writes do not wait after its yes. */
class ApprovedStopTest extends TwoRacksFixture {
    @ParameterizedTest(name = "quorum {0}, {1} replicas stop: {2}")
    @CsvSource({"0, 1, YES", "0, 2, NO", "1, 2, YES", "3, 1, NO"})
    void shouldApproveOnlyARackThatWritesDoNotNeed(final int quorum, final int stopping, final StopAnswer expected) {
        if (quorum != 0) {
            settings = context -> context.writeQuorum(quorum);
            restart();
        }
        final long id = written("old");
        final String rack = stopping == 2 ? mainRack(id) : rackOf(lone(id));

        assertThat(hold(rack)).isEqualTo(expected);

        if (expected == StopAnswer.YES) {
            stowage.rack(rack).forEach(TestDisk::stop);
            assertThat(timeOf(write(id, 0, "new"))).isLessThan(Duration.ofSeconds(1));
        }
    }

    private StopAnswer hold(final String rack) {
        try (BlockingOperator operator = operator()) {
            final List<Integer> nodes = operator.chunks().stream()
                    .filter(chunk -> rackOf(chunk.chunk()).equals(rack))
                    .map(ChunkRow::node)
                    .toList();
            final StopRequest request = new StopRequest(1, StopMode.HOLD, 600_000, "test", 0, nodes);
            StopAnswer answer = operator.safety().checkStop(request).answer();
            while (answer == StopAnswer.PENDING) {
                advance(1);
                answer = operator.safety().checkStop(request).answer();
            }
            return answer;
        }
    }
}
