package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three members of the last release, with and without TLS, one at a time. That release's unchanged clients
 * write throughout. They must keep working during the upgrade, and after the feature level has risen.
 */
@Tag("long")
@Timeout(1_200)
class ReleasedClusterIT {
    private static final String[] PATIENCE = {"cluster.election-timeout=5s", "session.timeout=20s"};

    private final Versions versions = Versions.build();

    @TempDir
    private Path scratch;

    @Test
    void shouldRaiseTheLevelAfterTheLastMember() throws IOException, GeneralSecurityException {
        try (MemberFleet members = start(versions.released());
                ReleasedClients clients = new ReleasedClients(members, members.tlsChannel(), scratch)) {
            assertThat(clients.featureLevel()).isEqualTo(ReleasedProgram.FEATURE_LEVEL);

            finishUpgrade(members, clients);
        }
    }

    /** By default, the release has neither TLS nor encryption between members, and its clients declare nothing. */
    @Test
    void shouldKeepServingAClusterWithTheDefaultsOfTheRelease() throws IOException, GeneralSecurityException {
        try (MemberFleet members = new MemberFleet(versions.released(), scratch.resolve("files"), PATIENCE);
                ReleasedClients clients = new ReleasedClients(members, members.channel(), scratch)) {
            raiseLevel(members, clients);

            final String health = Cli.run(
                            "health", "--json", "--dir", members.root().toString())
                    .out();
            assertThat(health).contains("ACCESS_UNPROTECTED", "SAFEGUARD_MISSING");
            finish(members, clients);
        }
    }

    @Test
    void shouldHoldTheLevelOfTheRelease() throws IOException, GeneralSecurityException {
        upgradeInTwoStages(versions.released(), ReleasedProgram.FEATURE_LEVEL, MemberFleet::tlsChannel);
    }

    /**
     * The release starts a new cluster at level 1 if its members hold the level. At that level, a cluster serves chunks
     * only over Aeron.
     */
    @Test
    void shouldHoldALevelThatTheReleaseHasHeld() throws IOException, GeneralSecurityException {
        upgradeInTwoStages(versions.released().with(UpgradeLevelMode.HOLD.setting()), 1, MemberFleet::channel);
    }

    private void upgradeInTwoStages(
            final Program released, final int level, final Function<MemberFleet, String> channel)
            throws IOException, GeneralSecurityException {
        try (MemberFleet members = start(released);
                ReleasedClients clients = new ReleasedClients(members, channel.apply(members), scratch)) {
            rollTo(versions.held(), members, clients);
            assertThat(clients.featureLevel()).isEqualTo(level);

            finishUpgrade(members, clients);
        }
    }

    private MemberFleet start(final Program released) {
        return MemberFleet.secure(released, scratch.resolve("files"), PATIENCE);
    }

    private void finishUpgrade(final MemberFleet members, final ReleasedClients clients) throws IOException {
        raiseLevel(members, clients);
        finish(members, clients);
    }

    private void raiseLevel(final MemberFleet members, final ReleasedClients clients) throws IOException {
        rollTo(versions.current(), members, clients);
        assertThat(members.awaitFeatureLevel(true)).isEqualTo(FeatureLevel.NEWEST);
        clients.awaitProgress();

        // The clients must also be able to open new sessions at the new level.
        members.restart(members.awaitLeader(), versions.current());
        clients.restartAgent();
        clients.awaitProgress();
    }

    private static void finish(final MemberFleet members, final ReleasedClients clients) {
        System.out.println(clients.finish());
        members.awaitConverged();
        members.stop();
        System.out.println(members.compareHistories());
    }

    /** The leader is second, so that members of both versions elect its successor. */
    private static void rollTo(final Program program, final MemberFleet members, final ReleasedClients clients) {
        final int leader = members.awaitLeader();
        for (final int offset : List.of(1, 0, 2)) {
            final int member = (leader + offset) % members.size();
            members.process(member).stop();
            // The other two members serve by themselves, whatever their versions.
            clients.awaitProgress();
            members.startWith(program, member);
            members.awaitCaughtUp();
        }
        clients.awaitProgress();
    }
}
