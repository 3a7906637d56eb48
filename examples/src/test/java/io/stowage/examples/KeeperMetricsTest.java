package io.stowage.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Micrometer example of the monitoring page. */
class KeeperMetricsTest {
    private static void export(final ExtentKeeper keeper, final MeterRegistry registry) {
        for (KeeperCounter counter : KeeperCounter.values()) {
            if (counter == KeeperCounter.QUEUED_BYTES) {
                registry.gauge(counter.metricName(), keeper.counters(), counters -> counters.get(counter));
            } else {
                FunctionCounter.builder(counter.metricName(), keeper.counters(), counters -> counters.get(counter))
                        .register(registry);
            }
        }
    }

    @Test
    void shouldContainTheLinesOfTheManual() throws IOException {
        final String page = Files.readString(Path.of("../docs/operating/monitoring.md"));
        final String lines = page.split("## Keeper counters", -1)[1].split("```(java)?", -1)[1];

        assertThat(Files.readString(Path.of("src/test/java/io/stowage/examples/KeeperMetricsTest.java")))
                .containsIgnoringWhitespaces("registry) {" + lines + "}");
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldExportTheCountersToAnotherThread(@TempDir final Path directory) {
        final MemoryStore store = new MemoryStore();
        final ExtentKind kind =
                ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), 1 << 20, 1);
        final MeterRegistry registry = new SimpleMeterRegistry();
        try (StandaloneServer server = SmallServer.launch(directory, Secrets.NONE);
                ChunkClient chunk = ChunkClient.connect(new ChunkClient.Context()
                        .withoutStoredId()
                        .session(session(server))
                        .registration(ChunkRegistration.of("node", "127.0.0.1", 9000))
                        .probe(measurement -> measurement.capacity(Tier.CAPACITY, 1L << 40)));
                ExtentKeeper keeper = ExtentKeeper.connect(
                        new ExtentKeeper.Context(session(server).senderId(7), store, store).prefetch(100, 1L << 30))) {
            export(keeper, registry);
            final CompletableFuture<?> first = keeper.allocate(1, kind);
            final IdleStrategy idle = new SleepingMillisIdleStrategy();
            while (!first.isDone() || keeper.prefetchStatus().extents() < 2) {
                idle.idle(chunk.poll() + keeper.poll());
            }
            assertThat(keeper.allocate(2, kind)).isCompleted();
            assertThat(keeper.allocate(3, kind)).isCompleted();

            assertThat(registry.getMeters()).hasSameSizeAs(KeeperCounter.values());
            assertThat(scrape(registry, "stowage.keeper.allocations")).isEqualTo(3);
            assertThat(scrape(registry, "stowage.keeper.stock.hits")).isEqualTo(2);
            assertThat(scrape(registry, "stowage.keeper.stock.misses")).isEqualTo(1);
        }
    }

    private static SessionContext session(final StandaloneServer server) {
        return new SessionContext()
                .aeronDirectoryName(server.aeronDirectoryName())
                .incarnation(1);
    }

    private static double scrape(final MeterRegistry registry, final String name) {
        return CompletableFuture.supplyAsync(registry.get(name).functionCounter()::count)
                .join();
    }
}
