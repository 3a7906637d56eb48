package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.stowage.codecs.CheckTableEncoder;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EndRepositionsEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportFindingsEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.TableCheck;
import io.stowage.codecs.TableState;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.local.Sender;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Tests that the engine creates no garbage in the steady state. */
class AllocationFreeTest {
    private static final int ROUNDS = 20_000;

    private final Results results = new Results();

    /** Counts the replies to reservations in the last run, without allocating. */
    private static final class Results implements ReplySink {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final ReserveForAllocationReplyDecoder allocation = new ReserveForAllocationReplyDecoder();
        private final ReserveForRepositionReplyDecoder reposition = new ReserveForRepositionReplyDecoder();
        private final int[] counts = new int[ResultCode.values().length];

        @Override
        public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
            final int template = header.wrap(buffer, offset).templateId();
            if (template == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
                counts[
                        allocation
                                .wrapAndApplyHeader(buffer, offset, header)
                                .items()
                                .next()
                                .result()
                                .ordinal()]++;
            } else if (template == ReserveForRepositionReplyDecoder.TEMPLATE_ID) {
                counts[
                        reposition
                                .wrapAndApplyHeader(buffer, offset, header)
                                .items()
                                .next()
                                .result()
                                .ordinal()]++;
            }
        }

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {}

        int of(final ResultCode result) {
            return counts[result.ordinal()];
        }
    }

    @Test
    void shouldGrantAndRefuseReservationsWithoutGarbage() {
        try (EngineFixture fixture = new EngineFixture()) {
            for (int i = 1; i <= 50; i++) {
                fixture.healthyChunk(i, 100 * GIB);
            }
            fixture.connectEm(1, 1);
            fixture.reserve(1, 1, Provision.THICK, 3, 1);
            final LoggedEngine.Entry small = fixture.log.getLast();
            fixture.setConfig(ConfigKey.EXTENT_BYTES, 1 << 20);
            fixture.send(buffer -> {
                final ReserveForAllocationWriter request = new ReserveForAllocationWriter();
                fixture.header(request.wrap(buffer, 1), Role.EXTENT_MANAGER, 1, 1);
                request.item(0).extents(1).replicas((short) 3).segmentBytes(200 * GIB);
                return request.encodedLength();
            });
            final LoggedEngine.Entry tooLarge = fixture.log.getLast();
            fixture.keepAlive(1, 1, -1, 100 * GIB, 0);
            final LoggedEngine.Entry keepAlive = fixture.log.getLast();

            assertNoGarbage(fixture.engine, keepAlive, small, small, tooLarge);
            assertThat(results.of(ResultCode.OK)).isEqualTo(ROUNDS / 2);
            assertThat(results.of(ResultCode.NO_SPACE)).isEqualTo(ROUNDS / 4);
        }
    }

    @Test
    void shouldHandleRepositionsAndQuotasWithoutGarbage() {
        try (EngineFixture fixture = new EngineFixture()) {
            for (int i = 1; i <= 50; i++) {
                fixture.healthyChunk(i, 100 * GIB);
            }
            fixture.connectEm(1, 1);
            fixture.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1);
            final ReserveForRepositionWriter request = new ReserveForRepositionWriter();
            fixture.send(buffer -> {
                fixture.header(request.wrap(buffer, 1, RepositionKind.RECOVER), Role.EXTENT_MANAGER, 1, 1);
                request.takeSlots();
                request.item(0, 99).replicas((short) 2).segmentBytes(1);
                request.source(1);
                return request.encodedLength();
            });
            final LoggedEngine.Entry rebuild = fixture.log.getLast();
            fixture.send(buffer -> {
                final var ends = new EndRepositionsEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
                fixture.header(ends.header(), Role.EXTENT_MANAGER, 1, 1);
                ends.version(2).endedCount(1).next().first(1).last(Long.MAX_VALUE);
                return ends.encodedLength();
            });
            final LoggedEngine.Entry end = fixture.log.getLast();
            fixture.send(buffer -> {
                final EmHeartbeatEncoder heartbeat =
                        Blank.message(new EmHeartbeatEncoder(), buffer, fixture.headerEncoder);
                fixture.header(heartbeat.header(), Role.EXTENT_MANAGER, 1, 1);
                heartbeat
                        .quotasCount(1)
                        .next()
                        .grantSeen(0)
                        .chunk(1)
                        .executing(0)
                        .waiting(2)
                        .kind(CommandKind.SINK)
                        .allowed(0);
                heartbeat.unusableCount(0);
                return heartbeat.encodedLength();
            });
            final LoggedEngine.Entry heartbeat = fixture.log.getLast();

            // The second rebuild finds no free slot, which covers the waiting path.
            assertNoGarbage(fixture.engine, rebuild, rebuild, end, heartbeat);
            assertThat(results.of(ResultCode.OK)).isEqualTo(ROUNDS / 4);
            assertThat(results.of(ResultCode.NO_SLOT)).isEqualTo(ROUNDS / 4);
        }
    }

    @Test
    void shouldRecordTablesAndFindingsWithoutGarbage() {
        try (SafetyFixture fixture = new SafetyFixture()) {
            final CheckTableEncoder change = fixture.local.begin(new CheckTableEncoder(), fixture.em(1, 1));
            change.mode(TableCheck.CHANGE)
                    .tableState(TableState.IDENTIFIED)
                    .tableSender(1)
                    .tableId(1)
                    .tableVersion(1)
                    .silentCount(0);
            fixture.local.require(fixture.local.submit(change.encodedLength()));
            final LoggedEngine.Entry changed = fixture.log.getLast();
            final ReportFindingsEncoder report = fixture.local.begin(new ReportFindingsEncoder(), fixture.em(1, 1));
            report.unexplainedTo(Integer.MAX_VALUE)
                    .unexplainedCount(1)
                    .next()
                    .chunk(2)
                    .segments(1);
            report.findingsCount(1)
                    .next()
                    .kind(TroubleKind.TABLE_SUSPECT)
                    .affected(1)
                    .chunk(2);
            report.examplesCount(1).next().kind(TroubleKind.TABLE_SUSPECT).extent(1);
            fixture.local.require(fixture.local.submit(report.encodedLength()));

            assertNoGarbage(fixture.engine, changed, fixture.log.getLast());
        }
    }

    @Test
    void shouldCheckDiskHealthWithoutGarbage() {
        try (EngineFixture fixture = new EngineFixture()) {
            fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
            for (int i = 1; i <= 8; i++) {
                fixture.healthyChunk(i, 100 * GIB);
                final KeepAliveWriter alive =
                        fixture.local.keepAlive(new Sender(Role.CHUNK, i, 1, fixture.sessionId), -1);
                alive.fields().diskLatencyMicros(i == 1 ? 100_000 : 500);
                alive.tier(Tier.CAPACITY, 100 * GIB);
                fixture.local.require(fixture.local.submit(alive.encodedLength()));
            }
            fixture.tick(1_000);
            final DirectBuffer tick = fixture.log.getLast().frame();
            final Engine engine = fixture.engine;

            assertNoGarbage(
                    () -> {
                        for (int second = 0; second < 500; second++) {
                            final long position = LogPosition.after(engine.position(), tick.capacity());
                            engine.onEntry(
                                    position,
                                    engine.timestampMs() + 1_000,
                                    0,
                                    tick,
                                    0,
                                    tick.capacity(),
                                    ReplySink.NONE);
                        }
                    },
                    0);
        }
    }

    private void assertNoGarbage(final Engine engine, final LoggedEngine.Entry... entries) {
        assertNoGarbage(() -> run(engine, entries), 4_095);
    }

    private static void assertNoGarbage(final Runnable work, final long maxBytes) {
        work.run();
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long thread = Thread.currentThread().threadId();
        long minBytes = Long.MAX_VALUE;
        for (int attempt = 0; attempt < 5 && minBytes > 0; attempt++) {
            final long before = threads.getThreadAllocatedBytes(thread);
            work.run();
            minBytes = Math.min(minBytes, threads.getThreadAllocatedBytes(thread) - before);
        }

        assertThat(minBytes).as("bytes of all rounds").isLessThanOrEqualTo(maxBytes);
    }

    private void run(final Engine engine, final LoggedEngine.Entry... entries) {
        Arrays.fill(results.counts, 0);
        for (int i = 0; i < ROUNDS; i++) {
            apply(engine, entries[i % entries.length]);
        }
    }

    private void apply(final Engine engine, final LoggedEngine.Entry entry) {
        final int length = entry.frame().capacity();
        engine.speculate();
        engine.onEntry(LogPosition.after(engine.position(), length), 1_000_000, 7, entry.frame(), 0, length, results);
    }
}
