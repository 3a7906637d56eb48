package io.stowage.postgres;

import static io.stowage.postgres.FaultyProxy.background;
import static io.stowage.postgres.PostgresExtentTable.acquire;
import static io.stowage.postgres.PostgresExtentTable.open;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.stowage.client.keeper.TableIdentity;
import io.stowage.faults.Subprocess;
import io.stowage.postgres.FaultyProxy.Fault;
import io.stowage.postgres.FaultyProxy.Network;
import io.stowage.postgres.PostgresExtentTable.Context;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("slow")
class StandbyTest extends PostgresFixture {
    /** Saves ever higher generations, and prints each, until it is replaced. */
    static final class Owner {
        private Owner() {}

        public static void main(final String... args) throws Exception {
            try (var table = acquire(context(args[0], args[1]))) {
                for (long next = 1; next < 100_000; next++) {
                    final long generation = next;
                    table.saveTogether(LongStream.range(0, 500)
                            .mapToObj(id -> extent(id, generation))
                            .toList());
                    System.out.println(generation);
                }
            }
        }
    }

    @Test
    void shouldReplaceAFrozenProcess(@TempDir final Path directory) throws Exception {
        final Path output = directory.resolve("output");
        final Process owner = Subprocess.of(
                        Subprocess.JAVA, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
                .arguments(Owner.class.getName(), server.url(), schema)
                .outputTo(output)
                .start();
        try {
            await(() -> exists("SELECT 1 FROM extents WHERE generation > 1"));
            await(() -> {
                Subprocess.signal(owner, "CONT");
                Subprocess.signal(owner, "STOP");
                return exists(
                        "SELECT 1 FROM pg_locks WHERE relation = 'extents'::regclass AND mode = 'RowExclusiveLock'");
            });
            final long acknowledged = Long.parseLong(Files.readAllLines(output).getLast());
            try (var table = acquire(direct().name("second"))) {
                assertThat(table.extents()).hasSize(500).allMatch(each -> each.generation() >= acknowledged);
                table.save(extent(1, 0));
                Subprocess.signal(owner, "CONT");
                owner.waitFor();
                assertThat(output).content().contains("OwnershipLostException", "taken over by second");
                assertThat(exists("SELECT 1 FROM extents WHERE id = 1 AND generation = 0"))
                        .isTrue();
            }
        } finally {
            owner.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldReplaceAnOwnerThatIsCutOffWithinACommit() throws Exception {
        try (var first = open(proxied().retryTimeoutNs(SECOND_NS))) {
            proxy.breakNextCommit(Fault.TRUNCATE_COMMIT, Network.SILENT);
            final Future<?> save = background(
                    () -> assertThatThrownBy(() -> first.save(extent(1, 1))).hasMessageContaining("unknown"));
            await(proxy::hasBrokenCommit);
            try (var second = acquire(direct().name("second"))) {
                second.save(extent(1, 2));
                proxy.network = Network.UP;
                assertThat(first.ownershipLost().toCompletableFuture().get())
                        .hasMessageContaining("taken over by second");
                proxy.close();
                save.get();
                assertThat(exists("SELECT 1 FROM extents WHERE generation = 2")).isTrue();
            }
        }
    }

    @Test
    void shouldFenceAnOwnerThatHasNotNoticedTheTakeover() throws Exception {
        try (var first = open(direct().leaseNs(3600 * SECOND_NS))) {
            await(() -> exists("SELECT 1 FROM lease WHERE ctid = '(0,3)'")); // Created, taken, and renewed once.
            server.program("psql", "-c", "UPDATE " + schema + ".lease SET expires = NULL")
                    .runChecked();
            try (var second = acquire(direct())) {
                second.saveTableIdentity(new TableIdentity(1, 2, 3));
                first.heartbeat(true);
                assertThat(first.loadTableIdentity()).isEqualTo(TableIdentity.UNASSIGNED);
                assertThatThrownBy(() -> first.save(extent(1, 1))).isInstanceOf(OwnershipLostException.class);
                assertThat(exists("SELECT 1 FROM extents")).isFalse();
            }
        }
    }

    @Test
    void shouldKeepAnOwnerWithoutAServerUntilItsHeartbeatsStop() throws Exception {
        try (var first = open(direct().stallTimeoutNs(SECOND_NS))) {
            first.heartbeat(true);
            final String lapse = server.sql("SELECT clock_timestamp() + interval '2 s'");
            await(() -> {
                first.heartbeat(false);
                return exists("SELECT 1 WHERE clock_timestamp() > '" + lapse + "'");
            });
            await(() -> {
                first.heartbeat(false);
                assertThat(exists("SELECT 1 WHERE clock_timestamp() > '" + lapse + "'::timestamptz + interval '60 s'"))
                        .as("the lease was not renewed")
                        .isFalse();
                return exists("SELECT 1 FROM lease WHERE expires > clock_timestamp()");
            });

            acquire(direct().name("second")).close();

            assertThat(first.ownershipLost().toCompletableFuture().get()).hasMessageContaining("taken over by second");
        }
    }

    @Test
    void shouldReplaceAnUnhealthyOwnerOnceTheStandbyIsFit() throws Exception {
        final AtomicInteger checks = new AtomicInteger();
        try (var first = open(direct().stallTimeoutNs(SECOND_NS).takeOverIf(() -> true))) {
            first.heartbeat(true);
            final Future<PostgresExtentTable> standby =
                    background(() -> acquire(direct().takeOverIf(() -> checks.incrementAndGet() > 2)));
            assertThatThrownBy(() -> await(() -> {
                        first.heartbeat(false);
                        first.setProperty("still", "writing");
                        return false;
                    }))
                    .hasMessageContaining("taken over");
            standby.get().close();
            assertThat(checks).hasValueGreaterThan(2);
            acquire(direct().takeOverIf(() -> checks.decrementAndGet() <= 0)).close();
            assertThat(checks).as("a released lease is checked too").hasValueLessThan(1);
        }
    }

    @Test
    @Tag("long")
    @Timeout(60)
    void shouldReplaceAnOwnerThatCanRenewButNotWrite() throws Exception {
        final Semaphore connections = new Semaphore(2);
        final PGSimpleDataSource source = new PGSimpleDataSource() {
            private static final long serialVersionUID = 1;

            @Override
            public Connection getConnection() throws SQLException {
                connections.acquireUninterruptibly();
                return super.getConnection();
            }
        };
        source.setUrl(proxy.url());
        final Context context = new Context(source)
                .schema(schema)
                .leaseNs(SECOND_NS)
                .stallTimeoutNs(SECOND_NS)
                .retryTimeoutNs(SECOND_NS);
        context.callTimeoutMs = 2_000;
        try (var first = open(context)) {
            first.heartbeat(true);
            proxy.breakNextCommit(Fault.DROP_REPLY, Network.UP);
            final Future<PostgresExtentTable> standby = background(() -> acquire(direct()));
            await(() -> catchThrowable(() -> first.save(extent(1, 1))) instanceof OwnershipLostException);
            standby.get().close();
        }
    }

    @Test
    void shouldKeepItsOwnerThroughAnOutageThatOutlastsTheLease() throws Exception {
        final List<String> statuses = new CopyOnWriteArrayList<>();
        final Future<PostgresExtentTable> standby;
        try (var first = open(proxied().retryTimeoutNs(180 * SECOND_NS))) {
            standby =
                    background(() -> acquire(direct().leaseNs(3600 * SECOND_NS).statusListener(statuses::add)));
            await(() -> !statuses.isEmpty());
            proxy.network = Network.REFUSING;
            final Future<?> save = background(() -> {
                first.save(extent(1, 1));
                return true;
            });
            await(() -> exists("SELECT 1 FROM lease WHERE expires < now()"));
            server.stop();
            await(() -> statuses.getLast().startsWith("waiting for PostgreSQL"));
            server.start();
            await(() -> statuses.getLast().startsWith("standby"));
            proxy.network = Network.UP;
            save.get();
            await(() -> exists("SELECT 1 FROM lease WHERE expires > now()"));
            assertThat(standby).isNotDone();
        }
        try (var second = standby.get()) {
            assertThat(second.extents()).containsExactly(extent(1, 1));
        }
    }
}
