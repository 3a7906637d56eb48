package io.stowage.bench.load;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Generates load from clients that allocate one extent per call out of placements reserved in advance. Each has its own
 * thread, like the other systems' clients. A measurement ends only when the used placements have been replenished, so
 * that this time is included.
 */
final class KeeperAllocator implements Allocator {
    static final int STOCK = 4_096;

    /**
     * The maximum allocations between polls. It is also the smallest refill of prefetched placements, so a supply that
     * is short by less than this counts as full.
     */
    static final int CALLS_PER_POLL = 64;

    static final ExtentPolicy POLICY =
            ExtentPolicy.of(ExtentKind.replicas(BenchFleet.THICK, WaitingClient.EXTENT_BYTES, Grants.REPLICAS));

    private final DurableServer server;
    private final List<Client> clients;
    private final ExecutorService threads;

    KeeperAllocator(final DurableServer server, final int clientCount) {
        this.server = server;
        clients = Stream.generate(Client::new).limit(clientCount).toList();
        threads = Executors.newFixedThreadPool(
                clientCount,
                Thread.ofPlatform().daemon().name("bench-keeper-", 1).factory());
    }

    @Override
    public Turn measure(final Demand demand, final long sliceNs) {
        clients.subList(demand.clients(), clients.size()).forEach(client -> client.keeper.poll());
        return server.measure(
                () -> allocate(clients.subList(0, demand.clients()), System.nanoTime() + sliceNs),
                turn -> isDurable(turn, demand));
    }

    /**
     * Returns whether there were enough log records and syncs for all allocations to be durable, given that one logged
     * request prefetches at most {@link #STOCK} extents.
     */
    @Override
    public boolean isDurable(final Turn turn, final Demand demand) {
        return turn.isDurable(new Demand(demand.clients(), STOCK));
    }

    private long allocate(final List<Client> active, final long endNs) {
        final List<CompletableFuture<Long>> counts = active.stream()
                .map(client -> CompletableFuture.supplyAsync(() -> client.allocateUntil(endNs), threads))
                .toList();
        try {
            CompletableFuture.allOf(counts.toArray(CompletableFuture<?>[]::new)).join();
        } catch (final CompletionException failed) {
            throw failed.getCause() instanceof BenchException known ? known : failed;
        }
        return counts.stream().mapToLong(CompletableFuture::resultNow).sum();
    }

    /** Stops the client threads. Their {@code ExtentKeeper}s are closed with the server. */
    @Override
    public void close() {
        threads.close();
    }

    /** One benchmark client, with its own {@code ExtentKeeper} and at most one allocation outstanding. */
    private final class Client {
        private final ExtentKeeper keeper = server.connectKeeper(STOCK);
        private final IdleStrategy idle = server.newIdleStrategy();
        private @Nullable CompletableFuture<Extent> last;
        private long nextId;

        /**
         * Allocates extents until {@code endNs} has passed and at least {@code STOCK} are allocated, since the amount
         * prefetched follows demand. Then waits for the prefetched placements to be replenished, and returns the number
         * allocated.
         */
        private long allocateUntil(final long endNs) {
            final long firstId = nextId;
            for (boolean isBusy = true; isBusy; ) {
                final long overNs = System.nanoTime() - endNs;
                server.requireInTime(overNs);
                final boolean goesOn = overNs < 0 || nextId - firstId < STOCK;
                int calls = 0;
                for (; goesOn && calls < CALLS_PER_POLL && !isWaiting(); calls++) {
                    last = keeper.allocate(nextId++, POLICY);
                }
                idle.idle(calls + keeper.poll());
                isBusy = goesOn || isWaiting() || !isStockFull();
            }
            return nextId - firstId;
        }

        private boolean isWaiting() {
            if (last != null && last.isCompletedExceptionally()) {
                throw new BenchException(
                        "an allocation failed: " + last.exceptionNow().getMessage());
            }
            return last != null && !last.isDone();
        }

        private boolean isStockFull() {
            return STOCK - keeper.prefetchStatus().extents() < CALLS_PER_POLL;
        }
    }
}
