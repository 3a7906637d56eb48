package io.stowage.bench.load;

import io.aeron.Aeron;
import io.stowage.bench.BenchException;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Frames;
import io.stowage.client.StowageClient;
import io.stowage.codecs.Role;
import io.stowage.engine.Limits;
import io.stowage.server.IdleStrategyKind;
import io.stowage.server.ServerCounter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/** Our server with its own threads and a forced journal, and its clients: each an extent manager with a session over Aeron IPC, all on the caller's thread. */
final class OwnAllocator implements Allocator {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<WaitingClient> clients = new ArrayList<>();
    private final IdleStrategy idle;
    private final LoadedServer server;
    private final CountersReader counters;

    OwnAllocator(final Path directory, final FleetShape shape, final int clientCount, final IdleStrategyKind kind) {
        idle = kind.create();
        server = LoadedServer.durable(directory, limits(shape, clientCount), kind);
        opened.push(server);
        try {
            final Aeron aeron = server.connectAeron();
            opened.push(aeron);
            counters = aeron.countersReader();
            server.build(aeron, shape);
            for (int i = 1; i <= clientCount; i++) {
                connect(aeron, BenchFleet.FILLING_EM + i);
            }
        } catch (final RuntimeException e) {
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    /** Each client comes to have reserved on every chunk. */
    private static Limits limits(final FleetShape shape, final int clientCount) {
        final Limits usual = shape.limits(clientCount);
        return new Limits(
                usual.nodes(),
                usual.domains(),
                usual.pools(),
                usual.chunks(),
                usual.extentManagers(),
                usual.spaceRows(),
                usual.stagedRows(),
                usual.reservationRows() + clientCount * shape.chunks());
    }

    private void connect(final Aeron aeron, final int em) {
        server.addExtentManager(aeron, em);
        final StowageClient session = StowageClient.connect(server.session(aeron, Role.EXTENT_MANAGER, em));
        opened.push(session);
        clients.add(new WaitingClient(session, new Frames(server.clusterId(), Role.EXTENT_MANAGER, em), em));
    }

    @Override
    public Turn take(final Demand demand, final long sliceNs) {
        // Those without a part in this turn keep their sessions alive.
        clients.forEach(WaitingClient::poll);
        final long commandsBefore = count(ServerCounter.COMMANDS);
        final long batchesBefore = count(ServerCounter.BATCHES);
        final long startNs = System.nanoTime();
        final long requests = ask(demand, startNs + sliceNs);
        final long endNs = System.nanoTime();
        // The server writes its counters once a millisecond, so they may still lack the last requests.
        Turn turn;
        do {
            idle.idle();
            turn = new Turn(
                    requests * demand.extents(),
                    endNs - startNs,
                    count(ServerCounter.COMMANDS) - commandsBefore,
                    count(ServerCounter.BATCHES) - batchesBefore);
        } while (!turn.isDurable(demand) && System.nanoTime() - endNs < PATIENCE_NS);
        return turn;
    }

    /** Each client asks at least once, and again until the end. Returns the number of requests, once all are answered. */
    private long ask(final Demand demand, final long endNs) {
        clients.subList(0, demand.clients()).forEach(client -> client.ask(demand.extents()));
        long requests = demand.clients();
        for (boolean isAnyWaiting = true; isAnyWaiting; ) {
            final long overNs = System.nanoTime() - endNs;
            requireInTime(overNs);
            isAnyWaiting = false;
            int work = 0;
            for (int i = 0; i < demand.clients(); i++) {
                final WaitingClient client = clients.get(i);
                work += client.poll();
                if (!client.isWaiting() && overNs < 0) {
                    client.ask(demand.extents());
                    requests++;
                }
                isAnyWaiting |= client.isWaiting();
            }
            idle.idle(work);
        }
        return requests;
    }

    private void requireInTime(final long overNs) {
        server.requireRunning();
        if (overNs > PATIENCE_NS) {
            throw new BenchException("requests were not answered within a minute; look for errors of the server above");
        }
    }

    private long count(final ServerCounter counter) {
        final MutableLong value = new MutableLong();
        counters.forEach((id, typeId, _, _) -> {
            if (typeId == counter.typeId()) {
                value.set(counters.getCounterValue(id));
            }
        });
        return value.get();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }
}
