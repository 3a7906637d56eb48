package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.Allocation;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.EmConnection;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.faults.PostgresServer;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.FaultClients;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** What an operator does regularly to a block store on a cluster from {@code init --tls}. Each task checks its result. */
final class RoutineTasks {
    /** Together they make enough log for a snapshot and new files. The leader can also change to OpenSSL. */
    private static final int SESSIONS = 8;

    private static final int RESERVATIONS_PER_SESSION = 400;

    private static final int EM = 2;
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final long SEGMENT_BYTES = 4_096;

    private final MemberFleet fleet;
    private final BlockStore store;
    private final PostgresServer postgres;
    private final Path scratch;
    private int certificateDays = 1_000;
    private long incarnation;

    RoutineTasks(final MemberFleet fleet, final BlockStore store, final PostgresServer postgres, final Path scratch) {
        this.fleet = fleet;
        this.store = store;
        this.postgres = postgres;
        this.scratch = scratch;
    }

    /** Backs up the cluster and the table. A restore of the cluster's backup must know every node. */
    void backUp() throws IOException {
        final String operator = fleet.root().resolve("clients/operator").toString();
        final String backup = scratch.resolve("backup").toString();
        final Path restored = scratch.resolve("restored");
        fleet.command("cluster", "backup", "--timeout", "60", "--dir", operator, "--to", backup);
        fleet.command("cluster", "restore", "--from", backup, "--dir", restored.toString());
        assertThat(fleet.command("export", restored.toString()))
                .contains(store.daemons.stream()
                        .map(daemon -> '"' + daemon.node() + '"')
                        .toList());
        IoUtil.delete(restored.toFile(), false);

        assertThat(postgres.program("pg_dump", "--schema=stowage").runChecked()).contains("COPY stowage.");
    }

    /** Renews the certificates in place, and waits until every member presents its new one. */
    void renewCertificates() {
        certificateDays += 2;
        final long afterOldExpiryMs =
                Instant.now().plus(Duration.ofDays(certificateDays - 1)).toEpochMilli();
        final String root = fleet.root().toString();
        fleet.command("init", "--renew-certificates", "--days", String.valueOf(certificateDays), "--dir", root);
        store.await(() -> {
            final String rows =
                    Cli.run("cluster", "status", "--json", "--dir", root).out();
            final long renewed = Cli.parse(rows)
                    .valueStream()
                    .filter(row -> row.path("certificateExpiryMs").asLong(0) > afterOldExpiryMs)
                    .count();
            return renewed == fleet.size() ? "" : "not every member has its new certificate: " + rows;
        });
    }

    /**
     * Reserves and frees space as a further extent manager, over new TLS sessions, and then removes that manager. A
     * small store's own requests would take hours to fill a file.
     */
    void reserveAndFree() {
        incarnation++;
        final EmConnection connection;
        try (BlockingOperator operator = connect()) {
            connection = operator.connectEm(EM, incarnation);
            connection.outcome().orThrow();
        }
        final Runnable session = () -> reserveAndFree(connection.lastVersion() + 1);
        Stream.generate(() -> CompletableFuture.runAsync(session, Thread.ofPlatform()::start))
                .limit(SESSIONS)
                .toList()
                .forEach(CompletableFuture::join);
        store.runCommand("em", "remove", String.valueOf(EM), "--yes");
    }

    private void reserveAndFree(final long version) {
        final ReserveRequest request = new ReserveRequest();
        request.item(THICK, Purpose.NEW, 1).replicas(1).segmentBytes(SEGMENT_BYTES);
        try (BlockingOperator operator = connect()) {
            for (int i = 0; i < RESERVATIONS_PER_SESSION; i++) {
                final Allocation allocation = operator.reserve(request, EM, incarnation, version);
                allocation.outcome().orThrow();
                final AllocatedItem item = allocation.items().getFirst();
                assertThat(item.result()).isEqualTo(ResultCode.OK);
                final int chunk = item.locations().getFirst().getFirst();
                operator.free(EM, incarnation, version, THICK, SEGMENT_BYTES, chunk)
                        .orThrow();
            }
        }
    }

    private BlockingOperator connect() {
        return BlockingOperator.connect(fleet.operatorOverTls(), FaultClients.TIMEOUT_NS);
    }
}
