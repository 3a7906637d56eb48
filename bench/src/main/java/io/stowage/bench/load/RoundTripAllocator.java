package io.stowage.bench.load;

import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;

/** Clients that make a round trip for each request: each an extent manager with a session over Aeron IPC, all on the caller's thread. */
final class RoundTripAllocator implements Allocator {
    private final DurableServer server;
    private final IdleStrategy idle;
    private final List<WaitingClient> clients;

    RoundTripAllocator(final DurableServer server, final int clientCount) {
        this.server = server;
        idle = server.newIdleStrategy();
        clients = Stream.generate(server::connectClient).limit(clientCount).toList();
    }

    @Override
    public Turn measure(final Demand demand, final long sliceNs) {
        // Poll all clients, so that unused ones keep their sessions.
        clients.forEach(WaitingClient::poll);
        return server.measure(
                () -> requestUntil(demand, System.nanoTime() + sliceNs) * demand.extents(),
                turn -> isDurable(turn, demand));
    }

    /** Sends requests until the end time, at least one per client. Returns their number once all are answered. */
    private long requestUntil(final Demand demand, final long endNs) {
        clients.subList(0, demand.clients()).forEach(client -> client.request(demand.extents()));
        long requests = demand.clients();
        for (boolean isAnyWaiting = true; isAnyWaiting; ) {
            final long overNs = System.nanoTime() - endNs;
            server.requireInTime(overNs);
            isAnyWaiting = false;
            int work = 0;
            for (int i = 0; i < demand.clients(); i++) {
                final WaitingClient client = clients.get(i);
                work += client.poll();
                if (!client.isWaiting() && overNs < 0) {
                    client.request(demand.extents());
                    requests++;
                }
                isAnyWaiting |= client.isWaiting();
            }
            idle.idle(work);
        }
        return requests;
    }

    /** Does nothing, because the sessions are closed with the server. */
    @Override
    public void close() {}
}
