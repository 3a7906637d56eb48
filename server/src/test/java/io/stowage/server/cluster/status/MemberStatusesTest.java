package io.stowage.server.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.wire.MemberStatus;
import java.util.List;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class MemberStatusesTest {
    private static final long SECOND = 1_000_000_000;
    private final MemberStatuses statuses = new MemberStatuses();

    @Test
    void shouldMeasureLagOnArrivalAndForgetOldReports() {
        statuses.accept(at(1, 100), 0);
        for (int second = 0; second < 3; second++) {
            statuses.accept(at(0, 100 + 100L * second), second * SECOND);
            statuses.samplePosition(second * SECOND);
        }
        statuses.accept(at(2, 150), 2 * SECOND);

        assertThat(statuses.current(2 * SECOND)).map(MemberStatus::lagBytes).containsExactly(0L, 0L, 150L);
        assertThat(statuses.current(2 * SECOND)).map(MemberStatus::lagMs).containsExactly(0L, 0L, 1_000L);
        assertThat(statuses.current(MemberStatuses.VALID_NS))
                .map(MemberStatus::member)
                .containsExactly(0, 2);
    }

    @Test
    void shouldKnowWhatAllHaveAppliedOnlyWhileAllReport() {
        statuses.accept(at(0, 300), 0);
        statuses.accept(at(1, 100), SECOND);
        assertThat(statuses.appliedByAll(3, SECOND)).isZero();

        statuses.accept(at(2, 200), SECOND);
        assertThat(statuses.appliedByAll(3, SECOND)).isEqualTo(100);
        assertThat(statuses.appliedByAll(3, MemberStatuses.VALID_NS)).isZero();
    }

    @Test
    void shouldDecodeOnlyCompleteReportsOfItsOwnCluster() {
        final UUID cluster = new UUID(1, 2);
        final MemberStatus status = new MemberStatus(1, true, 2, 3, 4, 5, 6, 7, false, 8, true, 9, true);
        final DirectBuffer frame = StatusFrame.encode(cluster, List.of(status));

        assertThat(StatusFrame.decode(cluster, frame, 0, frame.capacity())).isEqualTo(status);
        assertThat(StatusFrame.schemaVersion(frame, 0)).isEqualTo(MessageHeaderDecoder.SCHEMA_VERSION);
        assertThat(StatusFrame.decode(new UUID(1, 3), frame, 0, frame.capacity()))
                .isNull();
        for (int length = 0; length < frame.capacity(); length++) {
            assertThat(StatusFrame.decode(cluster, frame, 0, length)).isNull();
        }
    }

    private static MemberStatus at(final int member, final long position) {
        return new MemberStatus(member, true, position, 0, 0, 0, 0, 0, false, 0, false, 0, true);
    }
}
