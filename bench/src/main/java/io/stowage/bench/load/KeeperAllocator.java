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
 * Clients that allocate one extent a call through a keeper with prefetching, each on its own thread like the peers' clients. A turn ends only when
 * the stocks are full again, so the time of every refill is measured.
 */
final class KeeperAllocator implements Allocator {
    static final int STOCK = 4_096;

    /**
     * The maximum allocations between polls. It is also the smallest refill, so a stock that lacks fewer extents counts
     * as full.
     */
    private static final int CALLS_PER_POLL = 64;

    private static final ExtentPolicy POLICY =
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

    /** Checks durability on the basis that one refill requests at most a whole stock. */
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

    /** The server closes the keepers. */
    @Override
    public void close() {
        threads.close();
    }

    /** A keeper with at most one allocation outstanding. */
    private final class Client {
        private final ExtentKeeper keeper = server.connectKeeper(STOCK);
        private final IdleStrategy idle = server.newIdleStrategy();
        private @Nullable CompletableFuture<Extent> last;
        private long nextId;

        /**
         * Allocates until the end time, and returns the count. It allocates at least a whole stock, because a keeper
         * sizes its stock by demand.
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
