package io.stowage.examples;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.ResultText;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.MovableSegments;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.jspecify.annotations.Nullable;

/**
 * An example extent manager that uses the low-level client to maintain a given number of extents. It reserves space,
 * stores and reports the locations, moves segments for balance, and deletes surplus extents. One thread does
 * everything, in {@link #poll()}.
 */
public final class ExtentManager implements ExtentListener, MovableSegments, AutoCloseable {
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final int REPLICAS = 3;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** A planned move of a segment off {@code chunk}, with the extent as it was when the move was planned. */
    private record Move(long id, ExtentTable.Extent extent, int chunk) {}

    private final ExtentTable table;
    private final int targetExtents;
    private final ExtentManagerClient client;
    private boolean isRequestInFlight;
    private long notBeforeNs = System.nanoTime();

    ExtentManager(final SessionContext session, final Path file, final int targetExtents) throws IOException {
        table = new ExtentTable(file);
        this.targetExtents = targetExtents;
        client = ExtentManagerClient.connect(new ExtentManagerClient.Context()
                .withoutTableIdentity()
                .session(session)
                .ledger(table.ledger(THICK))
                .listener(this));
        client.protocol().balance(this);
    }

    /**
     * Runs until Ctrl-C.
     *
     * @param args the server's channel, this extent manager's ID, the file for its table, the number of extents to
     *     maintain, and the secrets file if the server requires authentication.
     */
    public static void main(final String... args) {
        if (args.length < 4) {
            System.err.println("usage: ExtentManager aeron:udp?endpoint=HOST:5707 ID TABLE EXTENTS [SECRETS]");
            System.exit(2);
        }
        final AtomicBoolean isRunning = new AtomicBoolean(true);
        try (ShutdownSignalBarrier _ = new ShutdownSignalBarrier(() -> isRunning.set(false));
                ExtentManager manager = new ExtentManager(session(args), Path.of(args[2]), Integer.parseInt(args[3]))) {
            final IdleStrategy idle = new BackoffIdleStrategy();
            while (isRunning.get() && manager.client.state() != ExtentState.STOPPED) {
                idle.idle(manager.poll());
            }
        } catch (final StowageException | IOException failure) {
            System.err.println(FileErrors.describe(failure));
            System.exit(1);
        }
    }

    private static SessionContext session(final String... args) {
        final SessionContext session = new SessionContext()
                .channel(args[0])
                .embeddedDriver(true)
                .senderId(Integer.parseInt(args[1]))
                .incarnation(System.currentTimeMillis())
                .errorHandler(error -> System.err.println(error.getMessage()));
        return args.length > 4 ? session.secretsFile(Path.of(args[4])) : session;
    }

    /**
     * Polls the client, which delivers replies and sends heartbeats and reports, then requests missing extents or
     * deletes a surplus one. Returns the client's work count.
     */
    int poll() throws IOException {
        final int work = client.poll();
        if (!client.isReady() || isRequestInFlight) {
            return work;
        }
        final int missing = targetExtents - table.size();
        if (missing > 0 && System.nanoTime() - notBeforeNs > 0) {
            // A negative result means that nothing was sent, so the next poll retries. A size of 0 selects the
            // cluster's extent size.
            isRequestInFlight = client.reserveForAllocation(THICK, Purpose.NEW, REPLICAS, missing, 0) > 0;
        } else if (missing < 0) {
            final ExtentTable.Extent dropped = table.removeLast();
            for (final int chunk : dropped.chunks()) {
                client.removeSegments(dropped.version(), chunk, THICK, 1, dropped.segmentBytes());
            }
            System.out.println("dropped an extent, " + table.size() + " left");
        }
        return work;
    }

    /** Prints that the client is ready, after the first connect and after each reconnect. */
    @Override
    public void onReady(final long version) {
        System.out.println("ready");
    }

    /**
     * Saves the granted locations and then accepts them, because space reports must match the stored table. Abandons
     * the reservation if saving fails.
     */
    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        pause();
        final List<ExtentTable.Extent> granted = new ArrayList<>();
        for (final AllocatedItem item : AllocatedItem.listOf(reply)) {
            for (final List<Integer> chunks : item.locations()) {
                granted.add(new ExtentTable.Extent(version, item.segmentBytes(), chunks));
            }
            if (item.result() != ResultCode.OK) {
                System.out.println("not all was granted: " + item.result());
            }
        }
        try {
            table.add(granted);
        } catch (final IOException notSaved) {
            System.err.println("releasing the extents, because the table cannot be saved: " + notSaved);
            return ReserveAction.ABANDON;
        }
        System.out.println("got " + granted.size() + " extents, has " + table.size());
        // Optional: the periodic report would follow within a minute.
        client.reportSpace();
        return ReserveAction.ACCEPT;
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        pause();
        System.out.println("refused: " + ResultText.of(result, reason, expected, found));
    }

    /**
     * Handles a request whose outcome is unknown. No cleanup is needed: the server frees reserved space that the next
     * report omits.
     */
    @Override
    public void onUnknown(final long correlationId) {
        pause();
    }

    @Override
    public long[] extentsOn(final int chunk) {
        return table.extentsOn(chunk);
    }

    /**
     * Describes a move of the extent's segment off a chunk, or returns null if it has none there. The server picks the
     * destination, away from the other replicas.
     */
    @Override
    public @Nullable Reposition move(final long id, final int chunk) {
        final ExtentTable.Extent extent = table.extent(id);
        if (extent == null || !extent.chunks().contains(chunk)) {
            return null;
        }
        return Reposition.move(THICK, chunk)
                .segmentBytes(extent.segmentBytes())
                .redundancyLeft(REPLICAS - 1)
                .sources(extent.chunks().stream()
                        .mapToInt(Integer::intValue)
                        .filter(other -> other != chunk)
                        .toArray())
                .attach(new Move(id, extent, chunk));
    }

    /**
     * Completes a granted move. These extents have no data; a real extent manager would first copy the segment from
     * {@code readFrom()} to {@code destination()}.
     */
    @Override
    public void onReposition(final Reposition reposition) {
        final Move move = (Move) Objects.requireNonNull(reposition.attachment());
        // The extent may have been dropped while the move waited.
        final boolean isMoved = move.extent.equals(table.extent(move.id)) && save(move, reposition);
        if (isMoved) {
            client.removeSegments(move.extent.version(), move.chunk, THICK, 1, move.extent.segmentBytes());
            System.out.println("moved a segment from chunk " + move.chunk + " to " + reposition.destination());
        }
        client.endReposition(reposition, isMoved);
        client.reportSpace();
    }

    private boolean save(final Move move, final Reposition reposition) {
        try {
            table.replace(move.id, move.extent.moved(move.chunk, reposition.destination(), reposition.version()));
            return true;
        } catch (final IOException notSaved) {
            System.err.println("cancelling the move, because the table cannot be saved: " + notSaved);
            return false;
        }
    }

    @Override
    public long extentWidths() {
        return table.widths();
    }

    @Override
    public void onReported(final long version, final long rows, final long position) {
        System.out.println("reported " + table.size() + " extents");
    }

    @Override
    public void onLeaseHint(final int chunk, final boolean mayOwn) {
        System.out.println(
                "chunk " + chunk + (mayOwn ? " may serve extents" : " is degraded: move its leases elsewhere"));
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        System.err.println("stopped permanently: " + ResultText.of(result, reason, expected, found));
    }

    @Override
    public void close() {
        client.close();
    }

    private void pause() {
        isRequestInFlight = false;
        notBeforeNs = System.nanoTime() + PAUSE_NS;
    }
}
