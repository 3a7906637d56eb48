package io.stowage.server.cluster.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeadershipTransferTest {
    private final LeadershipTransfer transfer = new LeadershipTransfer(() -> {});

    @Test
    void shouldPassThroughAllStagesOfATransfer() {
        assertThat(transfer.request()).isTrue();
        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.REQUESTED);

        transfer.grant();
        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.GRANTED);

        transfer.conclude();
        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.LEAVING);

        transfer.end();
        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.NONE);
    }

    @Test
    void shouldAllowOneTransferAtATime() {
        transfer.request();

        assertThat(transfer.request()).isFalse();
    }

    @Test
    void shouldReportNeededAndReachableMembersOnRefusal() {
        transfer.request();
        transfer.refuse(2, 1);

        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.REFUSED);
        assertThat(transfer.membersNeeded()).isEqualTo(2);
        assertThat(transfer.membersReachable()).isEqualTo(1);

        transfer.conclude();
        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.NONE);
    }

    @Test
    void shouldCancelRequestOnLossOfLeadership() {
        transfer.request();
        transfer.withdraw();
        transfer.grant();

        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.NONE);
    }

    @Test
    void shouldRetryTransferWhileMaintenanceLasts() {
        transfer.schedule();
        assertThat(transfer.requestIfDue(0, () -> true)).isTrue();
        refuse();

        assertThat(transfer.requestIfDue(LeadershipTransfer.RETRY_INTERVAL_NS - 1, () -> true))
                .isFalse();
        assertThat(transfer.requestIfDue(LeadershipTransfer.RETRY_INTERVAL_NS, () -> true))
                .isTrue();
        refuse();

        assertThat(transfer.requestIfDue(2 * LeadershipTransfer.RETRY_INTERVAL_NS, () -> false))
                .isFalse();
        assertThat(transfer.requestIfDue(3 * LeadershipTransfer.RETRY_INTERVAL_NS, () -> true))
                .isFalse();
    }

    @Test
    void shouldStartMaintenanceTransferAfterOperatorRequestFails() {
        transfer.request();
        transfer.schedule();
        assertThat(transfer.requestIfDue(0, () -> true)).isFalse();

        refuse();

        assertThat(transfer.requestIfDue(1, () -> true)).isTrue();
    }

    @Test
    void shouldCancelMaintenanceTransferOnLossOfLeadership() {
        transfer.schedule();
        transfer.withdraw();

        assertThat(transfer.requestIfDue(0, () -> true)).isFalse();
    }

    @Test
    void shouldNotCancelTransferOnceLeaving() {
        transfer.request();
        transfer.grant();
        transfer.conclude();
        transfer.withdraw();

        assertThat(transfer.stage()).isEqualTo(LeadershipTransfer.Stage.LEAVING);
    }

    private void refuse() {
        transfer.refuse(2, 1);
        transfer.conclude();
    }
}
