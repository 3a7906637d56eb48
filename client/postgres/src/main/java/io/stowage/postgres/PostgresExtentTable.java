package io.stowage.postgres;

import io.stowage.client.sql.SqlExtentTable;
import io.stowage.postgres.Failures.Kind;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * An extent table in PostgreSQL. One process owns it, and standbys wait in {@link #acquire}. After a takeover the database
 * rejects the earlier owner's changes. {@link SqlExtentTable} describes the other guarantees.
 */
public final class PostgresExtentTable extends SqlExtentTable {
    static final System.Logger LOGGER = System.getLogger("io.stowage.postgres");

    private final Lease lease;

    private PostgresExtentTable(final Database database) throws IOException {
        super(database, REMEMBERED_DELETIONS);
        lease = database.lease;
    }

    /** Creates an empty table and its schema, unless they exist. */
    public static void create(final Context context) throws IOException {
        try (Database database = new Database(context)) {
            database.create();
        }
    }

    /**
     * Waits as a standby until the owner closes the table or its lease expires, and then owns and loads the table.
     * It also waits while the database is unreachable or cannot commit.
     *
     * @throws IOException for an error that waiting cannot cure, such as a missing table, a refused login or an untrusted
     *     certificate.
     */
    public static PostgresExtentTable acquire(final Context context) throws IOException, InterruptedException {
        while (true) {
            try {
                return new PostgresExtentTable(new Database(context).acquire(true));
            } catch (final IOException failure) {
                // After an outage that outlasts the retries of the load, start again as a standby.
                if (Failures.kind(failure) == Kind.PERMANENT) {
                    throw failure;
                }
            }
        }
    }

    /**
     * Owns and loads the table for maintenance, such as an import. It waits only for the lease of a dead owner.
     *
     * @throws IOException like {@link #acquire}, and if the owner is alive or the database stays unavailable.
     */
    public static PostgresExtentTable open(final Context context) throws IOException, InterruptedException {
        return new PostgresExtentTable(new Database(context).acquire(false));
    }

    @Override
    public void heartbeat(final boolean isHealthy) throws IOException {
        lease.heartbeat(isHealthy);
    }

    /** {@return a stage that completes on another thread when the loss is noticed, even if the keeper's thread is stuck} */
    public CompletionStage<OwnershipLostException> ownershipLost() {
        return lease.lost.thenApplyAsync(cause -> cause);
    }

    /** The location and timeouts of a table. Do not change it while a table or a standby uses it. */
    public static final class Context {
        private static final int MAX_IDENTIFIER_BYTES = 63;

        final DataSource dataSource;
        String schema = "stowage";
        String name = ManagementFactory.getRuntimeMXBean().getName();
        long leaseNs = TimeUnit.SECONDS.toNanos(6);
        long stallTimeoutNs = TimeUnit.SECONDS.toNanos(10);
        long retryTimeoutNs = TimeUnit.SECONDS.toNanos(30);

        /** How long one attempt of a call waits for the server. Only tests change it. */
        int callTimeoutMs = 10_000;

        /** Whether the data source has given a connection, which shows that its settings were right. */
        volatile boolean hasConnected;

        @Nullable
        BooleanSupplier takeOverIf;

        Consumer<String> statusListener = status -> LOGGER.log(System.Logger.Level.INFO, status);

        /** Uses a plain or pooled data source. A table holds two of its connections until it is closed. */
        public Context(final DataSource dataSource) {
            this.dataSource = Objects.requireNonNull(dataSource);
        }

        /** Sets the case-sensitive name of the table's own schema; {@code stowage} by default. */
        public Context schema(final String schema) {
            if (schema.isBlank() || schema.getBytes(StandardCharsets.UTF_8).length > MAX_IDENTIFIER_BYTES) {
                throw new IllegalArgumentException("a schema's name must have 1 to 63 bytes, found '" + schema + "'");
            }
            this.schema = schema;
            return this;
        }

        /** Names this process in messages and in the lease; {@code PID@HOST} by default. It need not be unique. */
        public Context name(final String name) {
            this.name = Objects.requireNonNull(name);
            return this;
        }

        /** Sets how long a dead, frozen or disconnected owner keeps the table; six seconds by default. */
        public Context leaseNs(final long durationNs) {
            leaseNs = checked("leaseNs", durationNs);
            return this;
        }

        /** Sets how long an owner keeps the table after its last healthy heartbeat; ten seconds by default. */
        public Context stallTimeoutNs(final long timeoutNs) {
            stallTimeoutNs = checked("stallTimeoutNs", timeoutNs);
            return this;
        }

        /** Sets how long calls block and retry in an outage of the database; 30 seconds by default. */
        public Context retryTimeoutNs(final long timeoutNs) {
            retryTimeoutNs = checked("retryTimeoutNs", timeoutNs);
            return this;
        }

        /**
         * Sets what {@code acquire} checks before it takes the table, such as that it can reach Stowage. With a condition,
         * an owner whose heartbeats are unhealthy yields to a standby. Without one, it keeps the table until they stop.
         */
        public Context takeOverIf(final BooleanSupplier condition) {
            takeOverIf = Objects.requireNonNull(condition);
            return this;
        }

        /** Sets the listener for what a standby is waiting for. By default, that goes to the {@link System.Logger}. */
        public Context statusListener(final Consumer<String> listener) {
            statusListener = Objects.requireNonNull(listener);
            return this;
        }

        private static long checked(final String setting, final long valueNs) {
            if (valueNs < TimeUnit.SECONDS.toNanos(1) || valueNs > TimeUnit.DAYS.toNanos(1)) {
                throw new IllegalArgumentException(
                        setting + " must be from a second to a day, found " + valueNs + " ns");
            }
            return valueNs;
        }

        @Override
        public String toString() {
            return "the extent table in PostgreSQL schema '" + schema + "'";
        }
    }
}
