package io.stowage.postgres;

import io.stowage.postgres.Failures.Kind;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the lease and takes it. An expired lease is taken only after the database has shown no outage for a whole
 * lease period, so that the owner can renew it after a restart, a pause or a step of the database's clock.
 */
final class Standby {
    private static final long POLL_MS = 200;
    private static final String AVAILABLE = "token = ? OR expires IS NULL OR expires < clock_timestamp()";

    /**
     * Writes to the log and changes nothing, so its commit needs all that a takeover needs. It holds no row lock while
     * that commit waits, and so does not keep the owner from renewing.
     */
    private static final String PROBE = """
            SAVEPOINT probe;
            UPDATE lease SET name = name WHERE token IN (SELECT token FROM lease FOR NO KEY UPDATE SKIP LOCKED);
            ROLLBACK TO probe""";

    /** The lease, with times by the database's clock. */
    private record Observation(String owner, boolean isFree, long expiresMs, long nowMs) {}

    private final PostgresExtentTable.Context context;
    private final String token;
    private final Session watcher;
    private final Session writer;
    private @Nullable Observation previous;
    private long watchedSinceMs;
    private String status = "";
    private boolean isOutageReported;

    Standby(
            final PostgresExtentTable.Context context,
            final String token,
            final Session watcher,
            final Session writer) {
        this.context = context;
        this.token = token;
        this.watcher = watcher;
        this.writer = writer;
    }

    /** Returns the sequence number of the takeover. Unless it waits forever, a live owner or a long outage is an error. */
    long await(final boolean waitsForever) throws SQLException, IOException, InterruptedException {
        final long startNs = System.nanoTime();
        while (true) {
            try {
                final List<Long> taken = isAvailable(waitsForever) ? writer.transaction(this::take) : List.of();
                if (!taken.isEmpty()) {
                    return taken.getFirst();
                }
            } catch (final SQLException failure) {
                if (Failures.kind(failure) == Kind.PERMANENT
                        || (!waitsForever && System.nanoTime() - startNs > context.retryTimeoutNs)) {
                    throw failure;
                }
                previous = null;
                if (!isOutageReported) {
                    report("waiting for PostgreSQL: " + Failures.describe(failure));
                    isOutageReported = true;
                }
            }
            Thread.sleep(POLL_MS);
        }
    }

    private boolean isAvailable(final boolean waitsForever) throws SQLException, IOException {
        final Observation before = previous;
        final Observation lease = watcher.transaction(() -> observe(before == null));
        previous = lease;
        if (before == null || Math.abs(lease.nowMs - before.nowMs) > Lease.TIMEOUT_MS) {
            watchedSinceMs = lease.nowMs;
        }
        if (lease.isFree) {
            final boolean isFit = !waitsForever || isFit();
            if (!isFit) {
                report("standby: the table has no owner, but the condition for a takeover does not hold");
            }
            return isFit;
        }
        if (!waitsForever && before != null && before.expiresMs != lease.expiresMs) {
            throw new SQLException("it is in use by " + lease.owner);
        }
        final long leaseMs = TimeUnit.NANOSECONDS.toMillis(context.leaseNs);
        // Renewals are overdue. If the database is the cause, the probe fails, and the wait starts again.
        if (lease.expiresMs - lease.nowMs < leaseMs / 2) {
            watcher.transaction(this::probe);
        }
        if (lease.nowMs <= Math.max(lease.expiresMs, watchedSinceMs + leaseMs)) {
            report("standby: the table is owned by " + lease.owner);
            return false;
        }
        report("standby: the lease of " + lease.owner + " has expired");
        return !waitsForever || isFit();
    }

    private boolean isFit() {
        return context.takeOverIf == null || context.takeOverIf.getAsBoolean();
    }

    private Observation observe(final boolean isFirst) throws SQLException {
        if (isFirst) {
            Schema.check(watcher, context.schema);
        }
        return watcher
                .query(
                        """
                SELECT name, expires IS NULL OR token = ?, (1000 * extract(epoch FROM expires))::bigint,
                    (1000 * extract(epoch FROM clock_timestamp()))::bigint FROM lease""",
                        row -> new Observation(row.getString(1), row.getBoolean(2), row.getLong(3), row.getLong(4)),
                        token)
                .stream()
                .findAny()
                .orElseThrow(() -> new SQLException("its lease was deleted"));
    }

    private int probe() throws SQLException {
        Blockers.requireNone(watcher);
        return watcher.execute(PROBE);
    }

    private List<Long> take() throws SQLException {
        Blockers.requireNone(writer);
        Blockers.terminate(writer, "lease", AVAILABLE, token);
        Blockers.terminate(writer, "writer", AVAILABLE, token);
        final int taken = writer.execute(
                "UPDATE lease SET token = ?, name = ?, " + Lease.SET_EXPIRY + " WHERE " + AVAILABLE,
                token,
                context.name,
                context.leaseNs,
                token);
        return taken == 0
                ? List.of()
                : writer.query(
                        "UPDATE writer SET token = ?, sequence = sequence + 1 RETURNING sequence",
                        row -> row.getLong(1),
                        token);
    }

    private void report(final String next) {
        if (!next.equals(status)) {
            status = next;
            isOutageReported = false;
            context.statusListener.accept(next);
        }
    }
}
