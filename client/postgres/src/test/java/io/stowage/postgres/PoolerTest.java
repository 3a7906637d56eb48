package io.stowage.postgres;

import static io.stowage.postgres.FaultyProxy.background;
import static io.stowage.postgres.PostgresExtentTable.acquire;
import static io.stowage.postgres.PostgresExtentTable.open;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.stowage.client.keeper.Extent;
import io.stowage.client.sql.internal.Statements;
import io.stowage.faults.PgBouncer;
import io.stowage.postgres.PostgresExtentTable.Context;
import io.stowage.sqlite.SqliteExtentTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** Tests the table behind PgBouncer in transaction mode. */
@Tag("slow")
class PoolerTest extends PostgresFixture {
    @Test
    void shouldImportChangeAndFailOver(@TempDir final Path directory) throws Exception {
        final List<Extent> extents =
                LongStream.range(0, 1_200).mapToObj(id -> extent(id, 1)).toList();
        final List<String> statuses = new CopyOnWriteArrayList<>();
        try (var pooler = PgBouncer.launch(server, "server_round_robin = 1");
                var source = SqliteExtentTable.open(directory)) {
            source.saveTogether(extents);
            final Context context = context(pooler.url(), schema + "_pooled")
                    .leaseNs(60 * SECOND_NS)
                    .statusListener(statuses::add);
            PostgresExtentTable.create(context);
            final Future<PostgresExtentTable> standby;
            try (var first = open(context)) {
                standby = background(() -> acquire(context));
                await(() -> !statuses.isEmpty() || standby.isDone());
                first.importFrom(source);
                for (long id = 0; id < 20; id++) {
                    first.remove(id);
                    assertThat(first.wasDeleted(id)).isTrue();
                }
                assertThat(standby).isNotDone();
            }
            try (var second = standby.get()) {
                assertThat(second.extents()).hasSameElementsAs(extents.subList(20, extents.size()));
            }
        }
        assertThat(statuses).allMatch(status -> status.startsWith("standby: the table is owned by"));
    }

    @Test
    void shouldIgnoreWhatOtherClientsLeftInAServerConnection() throws Exception {
        try (var pooler = PgBouncer.launch(server, "default_pool_size = 1");
                var table = open(context(pooler.url(), schema));
                var connection = DriverManager.getConnection(pooler.url())) {
            final Statements otherClient = () -> connection;
            otherClient.execute("CREATE TEMPORARY TABLE properties (key TEXT PRIMARY KEY, value TEXT)");
            table.setProperty("first", "");
            otherClient.execute("SET default_transaction_read_only = on");
            table.setProperty("second", "");
        }
        assertThat(exists("SELECT 1 FROM properties HAVING count(*) = 2")).isTrue();
    }

    @Test
    void shouldReturnAPoolsConnectionsUnchanged() throws Exception {
        try (var pooler = PgBouncer.launch(server);
                var pool = new HikariDataSource()) {
            pool.setJdbcUrl(pooler.url() + "&prepareThreshold=3");
            pool.setMaximumPoolSize(2);
            try (var table = open(new Context(pool).schema(schema))) {
                for (long id = 0; id < 10; id++) {
                    table.save(extent(id, 1));
                }
            }
            try (Connection connection = pool.getConnection()) {
                assertThat(connection.unwrap(PGConnection.class).getPrepareThreshold())
                        .isEqualTo(3);
            }
        }
    }

    @Test
    void shouldThrowThePoolersPermanentErrors() throws Exception {
        try (var pooler = PgBouncer.launch(server, "pool_mode = statement")) {
            assertRefused(pooler.url(), "statement pooling");
            assertRefused(pooler.url().replace("secret", "wrong"), "authentication failed");
            assertRefused(pooler.url().replace("user=stowage", "user=other"), "authentication failed");
            assertRefused(pooler.url().replace("/postgres?", "/other?"), "no such database");
            assertRefused(pooler.url() + "&options=-c%20work_mem=1MB", "unsupported startup parameter");
        }
    }
}
