package io.stowage.system.upgrade;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FleetProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the last release's SDK against this build's servers, and the reverse. The server's accounting must
 * match the clients' tables.
 */
@Tag("long")
@Timeout(1_200)
class ReleasedClientIT {
    private static final String SEED = "4711";

    @TempDir
    private Path scratch;

    @Test
    void shouldServeReleasedClients() {
        serve(Program.current(), FleetProcess.released(scratch.resolve("classes")));
    }

    @Test
    void shouldBeServedByAReleasedServer() {
        serve(ReleasedProgram.build(), FleetProcess.current());
    }

    /** Released clients must keep working before, during and after a rolling upgrade of the members. */
    @Test
    void shouldServeReleasedClientsInAClusterThatIsUpgraded() {
        final Versions versions = Versions.build();
        final Program clients = FleetProcess.released(scratch.resolve("classes"));
        try (MemberFleet members = new MemberFleet(versions.released(), scratch.resolve("members"))) {
            members.awaitLeader();
            final String secrets = members.directory(0).resolve("secrets").toString();
            try (FleetProcess fleet = FleetProcess.start(clients, members.channel(), SEED, secrets)) {
                final int leader = members.awaitLeader();
                for (final int next : List.of(1, 2, 0)) {
                    members.restart((leader + next) % MemberFleet.MEMBERS, versions.current());
                    fleet.awaitProgress();
                }
                System.out.println("released clients, members upgraded meanwhile: " + fleet.finish());
            }
            members.awaitConverged();
            members.stop();
            System.out.println(members.compareHistories());
        }
    }

    private void serve(final Program server, final Program clients) {
        final int port = FreePorts.inARow(1);
        final String counts;
        try (ServerProcess first = start(server, port);
                FleetProcess fleet = FleetProcess.start(clients, first.awaitChannel(), SEED)) {
            first.kill();
            try (ServerProcess second = start(server, port)) {
                second.awaitServing();
                fleet.awaitProgress();
                counts = fleet.finish();
            }
        }
        System.out.println("over a kill -9 of the server: " + counts);
    }

    private ServerProcess start(final Program program, final int port) {
        return ServerProcess.serveWithoutSecrets(program.small(), scratch.resolve("server"), port);
    }
}
