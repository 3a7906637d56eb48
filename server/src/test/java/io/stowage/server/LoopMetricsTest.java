package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.probe.CpuAffinity;
import io.stowage.probe.CpuSet;
import io.stowage.probe.Reading;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.config.MachineSettings;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the server loop's counters, Flight Recorder events and CPU pinning. */
class LoopMetricsTest {
    private static final int SENT = 40;

    @TempDir
    private Path directory;

    @Test
    void shouldReportBatchCountersAndEvents() throws IOException {
        final List<RecordedEvent> batches = batchesOf(TestServers.context(directory.resolve("server")), client -> {
            // All requests arrived before the first loop iteration, so they form one batch.
            assertThat(client.counter(ServerCounter.BATCH_LARGEST)).isEqualTo(2 * SENT);
            assertThat(client.counter(ServerCounter.TURNS_FULL)).isZero();
            assertThat(client.counter(ServerCounter.JOURNAL_TIME))
                    .isGreaterThanOrEqualTo(client.counter(ServerCounter.JOURNAL_TIME_LONGEST))
                    .isPositive();
            assertThat(client.counter(ServerCounter.APPLY_TIME))
                    .isGreaterThanOrEqualTo(client.counter(ServerCounter.APPLY_TIME_LONGEST))
                    .isPositive();
            assertThat(client.counter(ServerCounter.REPLIES_WAITING)).isZero();
        });

        assertThat(batches)
                .anySatisfy(batch -> {
                    assertThat(batch.getInt("commands")).isEqualTo(SENT);
                    assertThat(batch.getInt("queries")).isEqualTo(SENT);
                })
                .allSatisfy(batch -> {
                    assertThat(batch.getDuration("applyTime")).isPositive();
                    assertThat(batch.getBoolean("full")).isFalse();
                    assertThat(batch.getLong("repliesWaiting")).isZero();
                });
        assertThat(batches.stream().mapToLong(batch -> batch.getLong("position")))
                .isSorted();
    }

    @Test
    void shouldReportFullBatches() throws IOException {
        final int batchLimit = SENT / 2;
        final List<RecordedEvent> batches = batchesOf(
                TestServers.context(directory.resolve("server")).maxBatchCommands(batchLimit),
                client -> assertThat(client.counter(ServerCounter.TURNS_FULL)).isEqualTo(2 * SENT / batchLimit));

        assertThat(batches)
                .filteredOn(batch -> batch.getBoolean("full"))
                .hasSize(2 * SENT / batchLimit)
                .allSatisfy(batch -> assertThat(batch.getInt("commands") + batch.getInt("queries"))
                        .isEqualTo(batchLimit));
    }

    /**
     * Queues commands and queries, runs the loop until they are processed, and returns the batch events from Flight
     * Recorder.
     */
    private List<RecordedEvent> batchesOf(final StandaloneServer.Context ctx, final Consumer<RawClient> check)
            throws IOException {
        final Path recorded = directory.resolve("batches.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("io.stowage.Batch").withThreshold(Duration.ZERO);
            recording.start();
            try (StandaloneServer server = StandaloneServer.launch(ctx.useAgentInvoker(true));
                    RawClient client =
                            RawClient.ipc(server).open(server.clusterId(), Role.EXTENT_MANAGER, 1, new byte[0])) {
                final AgentInvoker loop = Objects.requireNonNull(server.invoker());
                final long commands = client.counter(ServerCounter.COMMANDS);
                final long queries = client.counter(ServerCounter.QUERIES);
                sendAll(client, client.frames.connectEm(), client.frames.statusQuery());
                while (client.counter(ServerCounter.COMMANDS) < commands + SENT
                        || client.counter(ServerCounter.QUERIES) < queries + SENT) {
                    loop.invoke();
                }
                check.accept(client);
            }
            recording.stop();
            recording.dump(recorded);
        }
        return RecordingFile.readAllEvents(recorded);
    }

    /** Sends the command and the query alternately, {@code SENT} times each. They arrive in that order. */
    private static void sendAll(final RawClient client, final UnsafeBuffer command, final UnsafeBuffer query) {
        for (int i = 0; i < SENT; i++) {
            assertThat(client.offer(command)).isTrue();
            assertThat(client.offer(query)).isTrue();
        }
    }

    @Test
    void shouldPinLoopToConfiguredCpu() throws InterruptedException {
        final int cpu = CpuAffinity.currentCpu() instanceof Reading.Measured<Integer> measured ? measured.value() : -1;
        assertThat(cpu).as("the CPU of this thread can be read").isNotNegative();
        final CompletableFuture<Reading<CpuSet>> allowed = new CompletableFuture<>();
        final Thread thread = new Thread(() -> {
            final StandaloneServer.Context ctx = TestServers.context(directory)
                    .useAgentInvoker(true)
                    .machine(new MachineSettings(Integer.toString(cpu), true));
            try (StandaloneServer server = StandaloneServer.launch(ctx)) {
                assertThat(server.isRunning()).isTrue();
                allowed.complete(CpuAffinity.allowed());
            } catch (final RuntimeException | Error e) {
                allowed.completeExceptionally(e);
            }
        });
        thread.start();
        thread.join();

        assertThat(allowed.join()).isEqualTo(Reading.measured(CpuSet.of(cpu)));
    }
}
