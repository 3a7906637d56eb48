package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.ConfigKey;
import io.stowage.faults.PostgresServer;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.FaultClients;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.agrona.IoUtil;

/** What an operator does regularly to a block store on a cluster from {@code init --tls}. Each task checks its result. */
final class RoutineTasks {
    /** Enough messages for the leader to change to OpenSSL, and enough log for a snapshot and new files. */
    private static final int COMMANDS = 3_000;

    private final MemberFleet fleet;
    private final BlockStore store;
    private final PostgresServer postgres;
    private final Path scratch;
    private int certificateDays = 1_000;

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

    /** Sends logged commands over a new TLS session. A small store's own requests would take hours to fill a file. */
    void sendCommands() {
        try (BlockingOperator operator = BlockingOperator.connect(fleet.operatorOverTls(), FaultClients.TIMEOUT_NS)) {
            for (int i = 0; i < COMMANDS; i++) {
                operator.configure(ConfigKey.PLACEMENT_CHOICES, 2).orThrow();
            }
        }
    }
}
