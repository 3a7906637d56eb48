package io.stowage.bench.load;

import io.aeron.Aeron;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.StowageClient;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.codecs.Role;
import io.stowage.memory.MemoryTable;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.config.IdleStrategyKind;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * A server that syncs its journal, with a half-full fleet. Stowage's workloads in one benchmark share it.
 */
final class DurableServer implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final IdleStrategyKind idleKind;
    private final LoadedServer server;
    private final Aeron aeron;
    private int lastEm = BenchFleet.FILLING_EM;

    DurableServer(final Path directory, final FleetShape shape, final int clientCount, final IdleStrategyKind kind) {
        idleKind = kind;
        server = LoadedServer.durable(directory, shape.limitsOfActive(clientCount), kind);
        opened.push(server);
        try {
            aeron = server.connectAeron();
            opened.push(aeron);
            server.build(aeron, shape);
        } catch (final RuntimeException e) {
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    /** Connects a new extent manager that sends its own requests. It is closed with the server. */
    WaitingClient connectClient() {
        final int em = ++lastEm;
        server.addExtentManager(aeron, em);
        final StowageClient session = StowageClient.connect(server.session(aeron, Role.EXTENT_MANAGER, em));
        opened.push(session);
        return new WaitingClient(session, new Frames(server.clusterId(), Role.EXTENT_MANAGER, em), em);
    }

    /**
     * Connects a new {@code ExtentKeeper}, with an empty extent table and its own Aeron client, that reserves up to
     * {@code prefetchedExtents} placements in advance. It is closed with the server.
     */
    ExtentKeeper connectKeeper(final int prefetchedExtents) {
        final ExtentTable table = new MemoryTable(new PackedRows()).withoutIdentity();
        final ExtentKeeper keeper = ExtentKeeper.connect(keeperContext(table, prefetchedExtents));
        opened.push(keeper);
        return keeper;
    }

    /** Connects a prefetching keeper to an empty table. The caller closes it, before the table and the server. */
    ExtentKeeper connectKeeper(final ExtentTable table, final boolean isAsync) {
        return ExtentKeeper.connect(keeperContext(table, KeeperAllocator.STOCK).asyncTableChanges(isAsync));
    }

    private ExtentKeeper.Context keeperContext(final ExtentTable table, final int prefetchedExtents) {
        final Aeron own = server.connectAeron();
        opened.push(own);
        final Disks emptyDisks = new EmptyDisks() {};
        return new ExtentKeeper.Context(server.session(own, Role.EXTENT_MANAGER, ++lastEm), table, emptyDisks)
                .withoutTableIdentity()
                .prefetch(prefetchedExtents, Long.MAX_VALUE);
    }

    /**
     * Times {@code work}, and counts the journal records and syncs that it caused. The counters lag, so this waits up
     * to a minute for them to satisfy {@code isDurable}, then returns them either way.
     *
     * @param work returns the number of extents that it placed.
     */
    Turn measure(final LongSupplier work, final Predicate<Turn> isDurable) {
        final long commandsBefore = count(ServerCounter.COMMANDS);
        final long batchesBefore = count(ServerCounter.BATCHES);
        final long startNs = System.nanoTime();
        final long extents = work.getAsLong();
        final long endNs = System.nanoTime();
        // The server writes its counters once a millisecond, so they may still lack the last requests.
        final IdleStrategy idle = newIdleStrategy();
        Turn turn;
        do {
            idle.idle();
            turn = new Turn(
                    extents,
                    endNs - startNs,
                    count(ServerCounter.COMMANDS) - commandsBefore,
                    count(ServerCounter.BATCHES) - batchesBefore);
        } while (!isDurable.test(turn) && System.nanoTime() - endNs < TIMEOUT_NS);
        return turn;
    }

    /**
     * Throws if the server has stopped, or the measurement interval has overrun by more than a minute.
     *
     * @param overNs the time since the interval should have ended; negative before that.
     */
    void requireInTime(final long overNs) {
        server.requireRunning();
        if (overNs > TIMEOUT_NS) {
            throw new BenchException("requests were not answered within a minute; see the server errors above");
        }
    }

    IdleStrategy newIdleStrategy() {
        return idleKind.create();
    }

    private long count(final ServerCounter counter) {
        final CountersReader counters = aeron.countersReader();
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
