package io.stowage.client.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SpaceReportTest {
    private final EmHarness em = new EmHarness().ready();

    @BeforeEach
    void beginLargeReport() {
        for (int chunk = 1; chunk <= 20_000; chunk++) {
            em.ledger.base().change(SpaceRows.key(chunk, 0), 1, EmHarness.MIB, 0, 0);
        }
        em.protocol.reportSpace();
    }

    @Test
    void shouldCompleteAReportThatTakesLongerThanTheRequestTimeout() {
        final List<Long> queued = poll();
        while (!queued.isEmpty()) {
            assertThat(em.protocol.reportState()).isIn(ReportState.ROWS, ReportState.END, ReportState.AWAIT_REPLY);
            em.nowNs += EmHarness.SECOND_NS / 20;
            em.deliver(em.server.command(queued.removeFirst(), ResultCode.OK, Reason.NONE, 0, 0));
            queued.addAll(poll());
        }

        assertThat(em.protocol.reportState()).isEqualTo(ReportState.IDLE);
    }

    @Test
    void shouldFailAReportWhoseFragmentsAreNotAnswered() {
        poll();
        assertThat(em.protocol.reportState()).isEqualTo(ReportState.ROWS);

        em.advanceTime(EmHarness.SECOND_NS);

        assertThat(em.protocol.reportState()).isEqualTo(ReportState.IDLE);
    }

    private List<Long> poll() {
        final List<Long> sent = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            em.protocol.poll(em.nowNs);
        }
        while (!em.sent.isEmpty()) {
            sent.add(em.sent.take().correlationId());
        }
        return sent;
    }
}
