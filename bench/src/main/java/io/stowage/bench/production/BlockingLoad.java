package io.stowage.bench.production;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.HdrHistogram.Histogram;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

/** Runs blocking clients, each on its own thread, and checks that every write got its own place in the log. */
final class BlockingLoad {
    private final Contender system;
    private final CountDownLatch connected;
    private volatile boolean isMeasuring;
    private volatile boolean isStopped;

    private record Result(Histogram latenciesNs, LongArrayList positions) {}

    private BlockingLoad(final Contender system, final int clients) {
        this.system = system;
        connected = new CountDownLatch(clients);
    }

    /** Returns the writes that completed in the {@code durationNs} after the warm-up. */
    static Sample run(final Contender system, final int clients, final long warmUpNs, final long durationNs) {
        final BlockingLoad load = new BlockingLoad(system, clients);
        final List<Future<Result>> results = new ArrayList<>();
        final long elapsedNs;
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            try {
                for (int i = 0; i < clients; i++) {
                    final int number = i;
                    results.add(threads.submit(() -> load.write(number)));
                }
                Wait.until(
                        "the clients to connect",
                        () -> load.connected.getCount() == 0 || results.stream().anyMatch(Future::isDone));
                Wait.sleep(warmUpNs);
                final long begunNs = System.nanoTime();
                load.isMeasuring = true;
                Wait.sleep(durationNs);
                load.isMeasuring = false;
                elapsedNs = System.nanoTime() - begunNs;
            } finally {
                load.isStopped = true;
            }
        }
        final Histogram latenciesNs = Sample.histogram();
        final LongHashSet positions = new LongHashSet();
        for (final Future<Result> future : results) {
            final Result result = Wait.result(future);
            latenciesNs.add(result.latenciesNs);
            for (final long position : result.positions) {
                if (!positions.add(position)) {
                    throw new BenchException("two writes were acknowledged at position " + position);
                }
            }
        }
        return new Sample(latenciesNs, latenciesNs.getTotalCount(), elapsedNs);
    }

    private Result write(final int number) {
        final Result result = new Result(Sample.histogram(), new LongArrayList());
        try (Contender.BlockingClient client = system.connectBlocking(number)) {
            result.positions.addLong(client.call());
            connected.countDown();
            while (!isStopped) {
                final long sentNs = System.nanoTime();
                final long position = client.call();
                if (isMeasuring) {
                    Sample.record(result.latenciesNs, System.nanoTime() - sentNs);
                }
                result.positions.addLong(position);
            }
        }
        return result;
    }
}
