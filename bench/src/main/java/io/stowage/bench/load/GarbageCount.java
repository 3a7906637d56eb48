package io.stowage.bench.load;

import com.sun.management.ThreadMXBean;
import io.aeron.Aeron;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.StowageClient;
import io.stowage.server.config.IdleStrategyKind;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/**
 * Measures the heap allocation of the server's event loop, from Aeron ingress through journal and engine to the reply.
 * The media driver has its own thread, and is not counted.
 */
final class GarbageCount {
    private static final String THREAD = "stowage-server";
    private static final long WARM_UP_SHARE = 5;

    /** Idle threads yield, because three of them may share two cores. */
    private static final IdleStrategyKind IDLE = IdleStrategyKind.YIELD;

    private GarbageCount() {}

    static LoadReport.Garbage run(final Path directory, final LoadOptions options, final PrintStream progress) {
        final long commands = options.garbageCommands();
        if (commands == 0) {
            return new LoadReport.Garbage(0, 0);
        }
        progress.println("bench: counting the garbage of " + commands + " commands");
        final FleetShape shape = new FleetShape(options.chunks());
        try (LoadedServer server = LoadedServer.threaded(directory, shape.limits(), IDLE);
                Aeron aeron = server.connectAeron()) {
            server.build(aeron, shape);
            try (StowageClient session = server.connectExtentManager(aeron)) {
                final Traffic traffic = server.traffic(Link.of(session), server::requireRunning);
                // Warm up first, because the JIT compiler eliminates some allocations.
                Loop.send(traffic, commands / WARM_UP_SHARE, options.window());
                final long answeredBefore = traffic.received();
                final long before = allocatedBytes();
                Loop.send(traffic, commands, options.window());
                return new LoadReport.Garbage(traffic.received() - answeredBefore, allocatedBytes() - before);
            }
        }
    }

    private static long allocatedBytes() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (final Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith(THREAD)) {
                return threads.getThreadAllocatedBytes(thread.threadId());
            }
        }
        throw new BenchException("no thread is called " + THREAD + ", so that its garbage cannot be counted");
    }
}
