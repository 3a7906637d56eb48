package io.stowage.client.space;

import static io.stowage.client.space.EmHarness.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.scripted.SentFrames;
import io.stowage.client.space.internal.ReportState;
import io.stowage.codecs.ChunksQueryDecoder;
import io.stowage.codecs.ChunksReplyEncoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import java.util.concurrent.TimeUnit;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

/** Counts the work of each poll during a space report, a listing and a census of a large fleet. */
class ProtocolSlicesTest {
    private static final int CHUNKS = 10_000;

    private final EmHarness em = new EmHarness().ready();
    private final ExtentIndex index = new ExtentIndex();
    private boolean isStopping;
    private int unverifiedChunk;
    private int verifications;
    private int mostVerifications;
    private int largestPage;

    @Test
    void shouldMergeAReportInSlicesAndLeaveOutLaterChanges() {
        final long version = addSegmentToEachChunk();
        em.protocol.reportSpace();

        int mostMerged = 0;
        int removed = 0;
        do {
            final int before = em.ledger.base().used();
            em.protocol.poll(em.nowNs);
            mostMerged = Math.max(mostMerged, em.ledger.base().used() - before);
            em.protocol.removeSegments(version, ++removed, 0, 1, MIB);
            assertThat(em.ledger.segments(removed, 0)).isZero();
            assertThat(em.ledger.segments(removed + 1, 0)).isOne();
        } while (em.protocol.reportState() == ReportState.BEGIN);
        final EmHarness.Report report = completeReport();

        assertThat(mostMerged).isBetween(1, 2_048);
        assertThat(removed).as("polls to merge and to order 16,384 slots").isGreaterThanOrEqualTo(16);
        assertThat(report.rows().values()).hasSize(CHUNKS).containsOnly(new LedgerModel.Sums(1, MIB, 0, 0));
        assertThat(em.protocol.pendingDeltas()).isEqualTo(removed);
    }

    @Test
    void shouldLoseNoRowIfTheSessionEndsBetweenTwoSlices() {
        final long version = addSegmentToEachChunk();
        em.protocol.reportSpace();
        for (int i = 0; i < 3; i++) {
            em.protocol.poll(em.nowNs);
        }
        em.protocol.removeSegments(version, 1, 0, 1, MIB);
        while (!em.sent.isEmpty()) {
            em.sent.take();
        }

        em.reconnect(version);

        assertThat(completeReport().rows().values())
                .hasSize(CHUNKS - 1)
                .containsOnly(new LedgerModel.Sums(1, MIB, 0, 0));
    }

    @Test
    void shouldListTheChunksInSmallPages() {
        reportSpread();

        assertThat(largestPage).isEqualTo(128);
    }

    @Test
    void shouldBuildTheViewOfTheChunksInSlices() {
        reportSpread();

        assertThat(mostVerifications).isEqualTo(256);
    }

    @Test
    void shouldCountTheExtentsInSlices() {
        final int pollsWithoutExtents = new ProtocolSlicesTest().reportSpread();
        for (int id = 0; id < 50_000; id++) {
            index.put(id, Tier.CAPACITY, 1, new int[] {1, 2, 3}, 0);
        }

        assertThat(reportSpread() - pollsWithoutExtents).isGreaterThan(50_000 / 1_100);
    }

    @Test
    void shouldLookForUnverifiedDisksInSlicesDuringAStopCheck() {
        isStopping = true;
        index.put(1, Tier.CAPACITY, 1, new int[] {1, CHUNKS}, 0);
        reportSpread();
        mostVerifications = 0;

        unverifiedChunk = CHUNKS;
        em.nowNs += TimeUnit.MILLISECONDS.toNanos(100);
        pollUntilSpreadIsReported();

        assertThat(mostVerifications).isBetween(1, 1_024 + 256);
    }

    private long addSegmentToEachChunk() {
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            em.ledger.add(em.ledger.version(), chunk, 0, 1, MIB);
        }
        return em.ledger.version();
    }

    /** Polls until a report is sent. Its fragments are acknowledged, or it would stop at its window. */
    private EmHarness.Report completeReport() {
        for (int i = 0; i < 1_000 && em.protocol.reportState() != ReportState.AWAIT_REPLY; i++) {
            em.protocol.poll(em.nowNs);
            if (em.protocol.reportState() == ReportState.ROWS) {
                acknowledge(em.identity.nextCorrelationId() - 1);
            }
        }
        return em.takeReport();
    }

    private void acknowledge(final long correlationId) {
        em.deliver(em.server.command(correlationId, ResultCode.OK, Reason.NONE, 0, 0));
    }

    private int reportSpread() {
        em.protocol.reportSpread(index, chunk -> {
            verifications++;
            return chunk != unverifiedChunk;
        });
        return pollUntilSpreadIsReported();
    }

    /** Returns the number of polls. */
    private int pollUntilSpreadIsReported() {
        for (int polls = 1; polls < 1_000; polls++) {
            verifications = 0;
            em.protocol.poll(em.nowNs);
            mostVerifications = Math.max(mostVerifications, verifications);
            while (!em.sent.isEmpty()) {
                final SentFrames.Frame frame = em.sent.take();
                if (frame.templateId() == ReportSpreadDecoder.TEMPLATE_ID) {
                    acknowledge(frame.correlationId());
                    return polls;
                }
                if (frame.templateId() == ChunksQueryDecoder.TEMPLATE_ID) {
                    list(new ChunksQueryDecoder().wrapAndApplyHeader(frame.buffer(), 0, frame.header()));
                }
            }
        }
        throw new AssertionError("no spread report was sent");
    }

    private void list(final ChunksQueryDecoder query) {
        final int after = (int) query.after();
        final int count = (int) Math.min(CHUNKS - after, query.pageSize() == 0 ? CHUNKS : query.pageSize());
        largestPage = Math.max(largestPage, count);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ChunksReplyEncoder reply = Blank.message(new ChunksReplyEncoder(), buffer, new MessageHeaderEncoder());
        reply.header().correlationId(query.header().correlationId());
        final ChunksReplyEncoder.RowsEncoder rows = reply.safetyVersion(1)
                .next(after + count == CHUNKS ? 0 : after + count)
                .rowsCount(count);
        for (int chunk = after + 1; chunk <= after + count; chunk++) {
            rows.next()
                    .chunk(chunk)
                    .node(chunk)
                    .pool(1)
                    .health(Health.HEALTHY)
                    .stopping((short) (isStopping && chunk == 1 ? 1 : 0))
                    .survivalRule(SurvivalRule.NONE);
        }
        buffer.checkLimit(MessageHeaderEncoder.ENCODED_LENGTH + reply.encodedLength());
        em.protocol.onFrame(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + reply.encodedLength(), em.nowNs);
    }
}
