package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.stowage.codecs.Role;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.standalone.StandaloneServer;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the server loop allocates no heap memory per request. The loop runs on the test's thread, so that
 * allocations by the client and the driver can be excluded.
 */
@Timeout(300)
class AllocationTest {

    private static final int IN_FLIGHT = 64;

    @TempDir
    private Path directory;

    private long nowNs;

    /** With {@code BATCH}, every command here waits for its own flush, so fewer are sent. */
    @ParameterizedTest
    @CsvSource({"PROCESS, 100000", "BATCH, 2000"})
    void shouldAllocateNothingPerCommand(final SyncLevel sync, final int requests) {
        final StandaloneServer.Context ctx =
                TestServers.context(directory).useAgentInvoker(true).tickIntervalMs(TimeUnit.HOURS.toMillis(1));
        ctx.journal().syncLevel(sync).cycleBytes(512 << 20);
        // The clock advances 1 microsecond per read, so the number of slow ticks does not depend on the machine's
        // speed.
        ctx.nanoClock(() -> nowNs += 1_000);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient client =
                        RawClient.ipc(server).open(server.clusterId(), Role.EXTENT_MANAGER, 1, new byte[0])) {
            final AgentInvoker invoker = Objects.requireNonNull(server.invoker());
            final UnsafeBuffer command = client.frames.connectEm();
            final UnsafeBuffer query = client.frames.statusQuery();
            exchange(client, invoker, command, query, requests);

            final long bytes = exchange(client, invoker, command, query, requests);

            // The free-space check allocates a few small objects twice a second, so the bound is not zero, but far
            // below one object per request.
            assertThat((double) bytes / requests)
                    .as("bytes of garbage a request")
                    .isLessThan(1.0);
            System.out.println("garbage: " + bytes + " bytes over " + requests + " requests");
        }
    }

    /** Sends {@code count} requests, and returns the heap bytes that the server loop allocated to serve them. */
    private static long exchange(
            final RawClient client,
            final AgentInvoker invoker,
            final UnsafeBuffer command,
            final UnsafeBuffer query,
            final int count) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long thread = Thread.currentThread().threadId();
        long bytes = 0;
        final long answeredBefore = client.receivedCount();
        int sent = 0;
        while (client.receivedCount() - answeredBefore < count) {
            assertThat(invoker.isRunning()).isTrue();
            final long answered = client.receivedCount() - answeredBefore;
            if (sent < count && sent - answered < IN_FLIGHT && client.offer((sent & 3) == 0 ? query : command)) {
                sent++;
            }
            final long before = threads.getThreadAllocatedBytes(thread);
            invoker.invoke();
            bytes += threads.getThreadAllocatedBytes(thread) - before;
            client.countOnly();
        }
        return bytes;
    }
}
