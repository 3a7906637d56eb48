package io.stowage.client.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.space.internal.ReportState;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SpaceReportTest {
    private final EmHarness em = new EmHarness().ready();
    private final List<Long> reported = new ArrayList<>();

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
        assertThat(reported).isEqualTo(LongStream.rangeClosed(1, 20_000).boxed().toList());
    }

    @Test
    void shouldFailAReportWhoseFragmentsAreNotAnswered() {
        poll();
        assertThat(em.protocol.reportState()).isEqualTo(ReportState.ROWS);

        em.advanceTime(EmHarness.SECOND_NS);

        assertThat(em.protocol.reportState()).isEqualTo(ReportState.IDLE);
    }

    @Test
    void shouldWaitLongerForALargeReportToBeApplied() {
        while (em.protocol.reportState() != ReportState.AWAIT_REPLY) {
            final List<Long> sent = poll();
            if (em.protocol.reportState() != ReportState.AWAIT_REPLY) {
                sent.forEach(id -> em.deliver(em.server.command(id, ResultCode.OK, Reason.NONE, 0, 0)));
            }
        }

        em.advanceTime(3 * EmHarness.SECOND_NS);
        assertThat(em.protocol.reportState()).isEqualTo(ReportState.AWAIT_REPLY);

        em.advanceTime(EmHarness.SECOND_NS);
        assertThat(em.protocol.reportState()).isEqualTo(ReportState.IDLE);
    }

    private List<Long> poll() {
        final List<Long> sent = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            em.protocol.poll(em.nowNs);
        }
        while (!em.sent.isEmpty()) {
            final var frame = em.sent.take();
            sent.add(frame.correlationId());
            if (frame.header().templateId() == ReportSpaceRowsDecoder.TEMPLATE_ID) {
                new ReportSpaceRowsDecoder()
                        .wrapAndApplyHeader(frame.buffer(), 0, frame.header())
                        .rows()
                        .forEach(row -> reported.add(row.chunk()));
            }
        }
        return sent;
    }
}
