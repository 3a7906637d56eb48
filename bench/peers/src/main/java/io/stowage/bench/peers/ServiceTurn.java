package io.stowage.bench.peers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The results of one measurement interval of a service.
 *
 * @param extents the number of blocks placed and acknowledged.
 * @param records the number of log records written.
 * @param syncs the number of log syncs.
 */
record ServiceTurn(long extents, long elapsedNs, long records, long syncs) {
    /**
     * Measures one interval. Each client has its own thread, and makes blocking requests until the time is up, at least
     * one.
     */
    static ServiceTurn measure(final Service service, final int clients, final int blocks, final long sliceNs)
            throws IOException, InterruptedException {
        final List<Service.Client> all = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            all.add(service.client());
        }
        final long records = service.records();
        final long syncs = service.syncs();
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            final long startNs = System.nanoTime();
            final List<Callable<Long>> loops = all.stream()
                    .<Callable<Long>>map(client -> () -> placeUntil(client, blocks, startNs + sliceNs))
                    .toList();
            long extents = 0;
            for (final Future<Long> placed : threads.invokeAll(loops)) {
                extents += placed.get();
            }
            final ServiceTurn turn = new ServiceTurn(
                    extents, System.nanoTime() - startNs, service.records() - records, service.syncs() - syncs);
            service.clear();
            return turn;
        } catch (final ExecutionException e) {
            throw new PeerException(
                    "a request failed: "
                            + String.valueOf(e.getCause()).lines().findFirst().orElse(""),
                    e);
        }
    }

    private static long placeUntil(final Service.Client client, final int blocks, final long endNs) throws IOException {
        long placed = 0;
        do {
            client.place(blocks);
            placed += blocks;
        } while (System.nanoTime() - endNs < 0);
        return placed;
    }
}
