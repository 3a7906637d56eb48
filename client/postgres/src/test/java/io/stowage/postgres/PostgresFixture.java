package io.stowage.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.fail;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import io.stowage.client.sql.internal.Statements;
import io.stowage.faults.Authority;
import io.stowage.faults.PostgresServer;
import io.stowage.postgres.PostgresExtentTable.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/** Gives each test an empty table, on a server whose defaults would lose commits and fail concurrent updates. */
@Timeout(180)
abstract class PostgresFixture {
    static final long SECOND_NS = 1_000_000_000;

    @AutoClose
    static PostgresServer server;

    final String schema = "t" + UUID.randomUUID().toString().replace("-", "");

    @AutoClose
    FaultyProxy proxy;

    @BeforeAll
    static void launch() throws IOException {
        server = PostgresServer.launch(
                "synchronous_commit = off",
                "wal_writer_delay = 10s",
                "default_transaction_isolation = serializable",
                "client_min_messages = error",
                "wal_level = logical");
    }

    @BeforeEach
    void create() throws IOException {
        proxy = new FaultyProxy(server.port());
        PostgresExtentTable.create(direct());
    }

    static Context context(final String url, final String schema) {
        final PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        return new Context(source).schema(schema).leaseNs(SECOND_NS).statusListener(status -> {});
    }

    Context direct() {
        return context(server.url(), schema);
    }

    Context proxied() {
        return context(proxy.url(), schema);
    }

    boolean exists(final String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.url() + "&currentSchema=" + schema)) {
            final Statements database = () -> connection;
            return database.exists(sql);
        }
    }

    /** Opens an administrator's transaction, which keeps the statement's locks until it is closed. */
    Connection hold(final String sql) throws SQLException {
        final Connection connection = DriverManager.getConnection(server.url() + "&currentSchema=" + schema);
        connection.setAutoCommit(false);
        final Statements database = () -> connection;
        database.execute(sql);
        return connection;
    }

    /** Changes a setting of the running server, and waits until it applies. */
    static void configure(final PostgresServer target, final String setting, final String value) throws Exception {
        target.sql("ALTER SYSTEM SET " + setting + " = '" + value + "'", "SELECT pg_reload_conf()");
        await(() -> target.sql("SHOW " + setting).equals(value));
        // The checkpointer tells the other processes whether to wait for a replica.
        target.sql("CHECKPOINT");
    }

    static void enableTls(final Authority.Issued issued) throws Exception {
        for (final Path file : List.of(issued.certificate(), issued.key())) {
            final Path copy = server.dataDirectory().resolve(file.getFileName());
            PostgresServer.handOver(Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING));
        }
        configure(server, "ssl", "on");
    }

    void assertRefused(final String url, final String cause) {
        assertRefused(context(url, schema), cause);
    }

    /** Asserts that a standby throws at once, in one line that names the table once. */
    static void assertRefused(final Context context, final String cause) {
        context.statusListener(status -> fail("it waits: " + status));
        assertThatIOException()
                .isThrownBy(() -> PostgresExtentTable.acquire(context))
                .withMessageStartingWith("cannot open " + context + ": ")
                .withMessageContaining(cause)
                .withMessageNotContaining("\n")
                .satisfies(failure -> assertThat(failure.getMessage()).containsOnlyOnce(context.toString()))
                .satisfies(failure -> assertThat(
                                Stream.iterate((Throwable) failure, Objects::nonNull, Throwable::getCause))
                        .hasAtLeastOneElementOfType(SQLException.class));
    }

    static Extent extent(final long id, final long generation) {
        return new Extent(
                id,
                new ExtentKind(1, 5L << 30, 2, 0, 7, 200),
                generation,
                List.of(new Segment(9, false), new Segment(4, true)));
    }

    static void await(final Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(50);
        }
    }
}
