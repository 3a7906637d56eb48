package io.stowage.postgres;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Ownership of the table. The row {@code lease} says when a standby may take over, and a thread renews it. Safety rests
 * only on the row {@code writer}, which every write transaction and every takeover updates.
 */
final class Lease implements AutoCloseable {
    static final int TIMEOUT_MS = 2_000;
    static final String SET_EXPIRY = "expires = clock_timestamp() + make_interval(secs => ? / 1e9)";
    private static final String OWNED = "token = ?";

    /** Neither a slow disk nor a missing replica may delay the lease. If a crash loses it, standbys wait anyway. */
    private static final String COMMIT_AT_ONCE = "SET LOCAL synchronous_commit = off";

    private static final int RENEWALS_PER_LEASE = 12;
    private static final int STARTUP_STALL_TIMEOUTS = 6;

    private enum Phase {
        /** No heartbeat has come yet. */
        LOADING,
        /** No heartbeat has been healthy yet. */
        STARTING,
        SERVING
    }

    final CompletableFuture<OwnershipLostException> lost = new CompletableFuture<>();

    private final PostgresExtentTable.Context context;
    private final String token = UUID.randomUUID().toString();
    private final Session session;
    private final Session writer;
    private final Outage outage;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("stowage-postgres-lease").unstarted(this::run);
    private long sequence;
    private volatile long committedSequence;
    private volatile long healthyUntilNs;
    private volatile Phase phase = Phase.LOADING;
    private volatile boolean isClosed;

    Lease(final PostgresExtentTable.Context context, final Session writer, final Outage outage) {
        this.context = context;
        this.writer = writer;
        this.outage = outage;
        session = new Session(context, TIMEOUT_MS);
    }

    static long renewalIntervalNs(final PostgresExtentTable.Context context) {
        return context.leaseNs / RENEWALS_PER_LEASE;
    }

    void acquire(final boolean waitsForever) throws SQLException, IOException, InterruptedException {
        sequence = new Standby(context, token, session, writer).await(waitsForever);
        onCommitted();
        thread.start();
    }

    /** Begins a write transaction. The row lock orders it after an uncertain commit, and before a takeover. */
    void fence(final boolean isRetry) throws SQLException, IOException {
        if (isRetry) {
            Blockers.requireNone(writer);
            Blockers.terminate(writer, "writer", OWNED, token);
        }
        sequence++;
        if (writer.execute(
                        "UPDATE writer SET sequence = ? WHERE token = ? AND sequence >= ?",
                        sequence,
                        token,
                        committedSequence)
                != 1) {
            throw lose(writer);
        }
    }

    void onCommitted() {
        committedSequence = sequence;
    }

    void requireOwnership() throws IOException {
        if (lost.isDone()) {
            throw new OwnershipLostException(String.valueOf(lost.join().getMessage()));
        }
        if (isClosed) {
            throw new IOException(context + " is closed");
        }
    }

    void heartbeat(final boolean isHealthy) throws IOException {
        requireOwnership();
        // A keeper that has lost the server still serves I/O, and a new one cannot start without the server.
        // Such an owner therefore yields only if standbys have a condition that shows that they can do better.
        if (isHealthy || (phase == Phase.SERVING && context.takeOverIf == null)) {
            healthyUntilNs = System.nanoTime() + context.stallTimeoutNs;
            phase = Phase.SERVING;
        } else if (phase == Phase.LOADING) {
            healthyUntilNs = System.nanoTime() + context.stallTimeoutNs * STARTUP_STALL_TIMEOUTS;
            phase = Phase.STARTING;
        }
    }

    private void run() {
        while (!isClosed && !lost.isDone()) {
            try {
                session.transaction(this::renew);
                if (outage.isSuspected(System.nanoTime())) {
                    session.transaction(this::checkWritable);
                }
                outage.onCheckPassed();
            } catch (final OwnershipLostException reported) {
                break;
            } catch (final SQLException | IOException | RuntimeException failure) {
                outage.onCheckFailed(failure, System.nanoTime());
            }
            LockSupport.parkNanos(renewalIntervalNs(context));
        }
    }

    private boolean checkWritable() throws SQLException {
        Blockers.requireNone(session);
        return true;
    }

    private boolean renew() throws SQLException, IOException {
        session.execute(COMMIT_AT_ONCE);
        if (outage.checkFailure() != null) {
            Blockers.terminate(session, "lease", OWNED, token);
        }
        final long nowNs = System.nanoTime();
        final long healthyNs = Math.max(healthyUntilNs - nowNs, outage.excusedUntilNs(nowNs) - nowNs);
        final long durationNs =
                phase == Phase.LOADING ? context.leaseNs : Math.clamp(healthyNs, -context.leaseNs, context.leaseNs);
        if (session.execute(
                        "UPDATE lease SET " + SET_EXPIRY + " WHERE token = ? AND (SELECT sequence FROM writer) >= ?",
                        durationNs,
                        token,
                        committedSequence)
                != 1) {
            throw lose(session);
        }
        return true;
    }

    private OwnershipLostException lose(final Session current) throws SQLException {
        final List<String> successor = current.query(
                "SELECT name FROM lease, writer WHERE sequence > ?", row -> row.getString(1), committedSequence);
        final OwnershipLostException cause = new OwnershipLostException(context
                + (successor.isEmpty()
                        ? " has lost committed changes: the database was restored, or failed over to a replica that was behind"
                        : " was taken over by " + successor.getFirst())
                + "; this manager must stop");
        lost.complete(cause);
        writer.abort();
        return cause;
    }

    /** Releases the lease. If the database is unreachable, it expires instead. */
    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        LockSupport.unpark(thread);
        try (session) {
            thread.join();
            if (sequence > 0 && !lost.isDone()) {
                CloseHelper.quietClose(() -> session.transaction(() -> {
                    session.execute(COMMIT_AT_ONCE);
                    return session.execute("UPDATE lease SET expires = NULL WHERE token = ?", token);
                }));
            }
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
