package io.stowage.postgres;

import static io.stowage.postgres.PostgresExtentTable.acquire;
import static io.stowage.postgres.PostgresExtentTable.open;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.sql.internal.Statements;
import io.stowage.postgres.FaultyProxy.Fault;
import io.stowage.postgres.FaultyProxy.Network;
import io.stowage.postgres.PostgresExtentTable.Context;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class PostgresExtentTableTest extends PostgresFixture {
    private static final TableIdentity IDENTITY = new TableIdentity(-7, Long.MAX_VALUE, 9);

    @Test
    void shouldMergeTheDeletionsOfLargeCommits() throws Exception {
        try (var table = open(direct())) {
            table.saveTogether(
                    LongStream.range(0, 3_000).mapToObj(id -> extent(id, 1)).toList());
            for (final int remainder : List.of(0, 1)) {
                final List<CompletableFuture<Void>> removals = LongStream.range(0, 3_000)
                        .filter(id -> id % 2 == remainder && id != 1_001)
                        .mapToObj(table::removeAsync)
                        .toList();
                await(() -> table.pollChanges() >= 0 && removals.getLast().isDone());
            }
        }
        assertThat(server.sql("SELECT low, high FROM " + schema + ".deleted ORDER BY low"))
                .isEqualTo("0|1000\n1002|2999");
    }

    @ParameterizedTest
    @EnumSource(names = {"DROP_REPLY", "TRUNCATE_COMMIT"})
    void shouldRepeatAnUncertainCommit(final Fault fault) throws Exception {
        try (var table = open(proxied())) {
            table.saveTogether(List.of(extent(1, 1), extent(2, 1)));
            proxy.breakNextCommit(fault, Network.UP);
            table.remove(1);
            assertThat(proxy.hasBrokenCommit()).isTrue();
        }
        try (var table = open(direct())) {
            assertThat(table.extents()).containsExactly(extent(2, 1));
            assertThatIOException()
                    .isThrownBy(() -> table.save(extent(1, 1)))
                    .withMessageContaining("must not be reused");
        }
    }

    @Test
    void shouldRevertCommitsThatItReportedAsFailed() throws Exception {
        try (var table = open(proxied().retryTimeoutNs(SECOND_NS))) {
            table.saveTogether(List.of(extent(1, 1), extent(2, 1), extent(3, 1)));
            table.remove(1);
            table.remove(3);
            for (final Executable change : List.<Executable>of(
                    () -> table.remove(2), () -> table.save(extent(4, 1)), () -> table.setProperty("a", "b"))) {
                proxy.breakNextCommit(Fault.DROP_REPLY, Network.REFUSING);
                assertThatThrownBy(change::execute).isInstanceOf(UncheckedIOException.class);
                assertThatIOException().isThrownBy(() -> table.save(extent(5, 1)));
                assertThat(table.extents()).containsExactly(extent(2, 1));
                assertThat(table.wasDeleted(9)).as("needs no query").isFalse();
                proxy.network = Network.UP;
                await(() -> isReachable(table));
            }
            assertThat(exists("SELECT 1 FROM properties")).isTrue();
            table.saveTableIdentity(IDENTITY);
        }
        try (var table = open(direct())) {
            assertThat(table.extents()).containsExactly(extent(2, 1));
            assertThat(table.properties()).isEmpty();
            assertThat(LongStream.range(0, 6).filter(table::wasDeleted)).containsExactly(1L, 3L);
            assertThat(exists("SELECT 1 FROM deleted WHERE 2 BETWEEN low AND high"))
                    .isFalse();
        }
    }

    private static boolean isReachable(final PostgresExtentTable table) {
        try {
            return table.wasDeleted(1);
        } catch (final UncheckedIOException outage) {
            return false;
        }
    }

    @Test
    void shouldSurviveACrashBehindAPoolAndLeaveItsConnectionsUnchanged() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(server.url());
            pool.setMaximumPoolSize(2);
            pool.setAutoCommit(false);
            pool.setConnectionInitSql("SELECT 1");
            try (var table = open(new Context(pool).schema(schema))) {
                table.save(extent(1, 1));
                server.crash();
                server.start();
                table.save(extent(2, 1));
            }
            assertThat(exists("SELECT 1 FROM extents HAVING count(*) = 2")).isTrue();
            try (Connection connection = pool.getConnection()) {
                final Statements application = () -> connection;
                assertThat(application.query(
                                "SELECT current_schema() || ' ' || current_setting('synchronous_commit')",
                                row -> row.getString(1)))
                        .containsExactly("public off");
            }
        }
    }

    @Test
    void shouldStopWhenTheDatabaseIsRestored() throws Exception {
        try (var table = open(direct().leaseNs(3600 * SECOND_NS))) {
            server.program("pg_dump", "--schema=" + schema, "--clean", "--file=dump")
                    .runChecked();
            table.save(extent(1, 1));
            server.program("psql", "--single-transaction", "--file=dump").runChecked();
            assertThatThrownBy(() -> table.saveTableIdentity(IDENTITY))
                    .isInstanceOf(OwnershipLostException.class)
                    .hasMessageContaining("was restored");
            assertThat(exists("SELECT 1 FROM identity")).isFalse();
        }
    }

    @Test
    void shouldWorkForAnOrdinaryRoleInASchemaOfAnyName() throws Exception {
        final String name = "My \"store\"; 'a', ?";
        final Context context = context(server.url().replace("user=stowage", "user=plain"), name);
        assertThatIOException().isThrownBy(() -> acquire(context)).withMessageContaining("role \"plain\"");
        server.program("psql", "-c", "CREATE USER plain; GRANT CREATE ON DATABASE postgres TO plain")
                .runChecked();
        assertThatIOException()
                .isThrownBy(() -> acquire(context))
                .withMessageContaining("check the database and the schema");
        PostgresExtentTable.create(context);
        try (var table = open(context.name("first").leaseNs(6 * SECOND_NS))) {
            table.setProperty(name, "old");
            table.setProperty(name, "\\é🙂");
            assertThatIOException().isThrownBy(() -> table.setProperty("nul", "\0"));
            table.setProperty("removed", "");
            table.setProperty("removed", null);
            assertThatIOException().isThrownBy(() -> open(context)).withMessageContaining("in use by first");
        }
        try (var table = open(context)) {
            assertThat(table.properties()).isEqualTo(Map.of(name, "\\é🙂"));
        }
    }

    @Test
    void shouldImportOnceDespiteAnInterruption(@TempDir final Path directory) throws Exception {
        final List<Extent> extents =
                LongStream.range(0, 1_200).mapToObj(id -> extent(id, id)).toList();
        try (var source = SqliteExtentTable.open(directory);
                var table = open(proxied().retryTimeoutNs(SECOND_NS))) {
            assertThatIOException()
                    .isThrownBy(() -> table.importFrom(source))
                    .withMessageContaining("nothing to import");
            source.saveTogether(extents);
            source.remove(0);
            source.saveTableIdentity(IDENTITY);
            table.setProperty("other", "store");
            assertThatIOException().isThrownBy(() -> table.importFrom(source)).withMessageContaining("not empty");
            table.setProperty("other", null);
            source.setProperty("volume", "1");
            proxy.breakNextCommit(Fault.TRUNCATE_COMMIT, Network.REFUSING);
            assertThatThrownBy(() -> table.importFrom(source)).hasMessageContaining("unknown");
        }
        try (var source = SqliteExtentTable.openExisting(directory);
                var table = open(direct())) {
            assertThat(table.extents()).isEmpty();
            assertThatThrownBy(source::loadTableIdentity).hasMessageContaining("was moved to");
            assertThatIOException().isThrownBy(() -> source.remove(1)).withMessageContaining(schema);
            table.importFrom(source);
            table.importFrom(source);
        }
        try (var table = open(direct());
                var back = SqliteExtentTable.open(directory.resolve("back"))) {
            back.importFrom(table);
            assertThat(back.extents()).hasSameElementsAs(extents.subList(1, extents.size()));
            assertThat(back.wasDeleted(0)).isTrue();
            assertThat(back.properties()).isEqualTo(Map.of("volume", "1"));
            assertThat(back.loadTableIdentity()).isEqualTo(IDENTITY);
        }
        server.program("psql", "-c", "DROP SCHEMA " + schema + " CASCADE").runChecked();
        PostgresExtentTable.create(direct());
        try (var source = SqliteExtentTable.openExisting(directory);
                var namesake = open(direct())) {
            assertThatIOException()
                    .isThrownBy(() -> namesake.importFrom(source))
                    .withMessageContaining("was moved to");
        }
    }
}
