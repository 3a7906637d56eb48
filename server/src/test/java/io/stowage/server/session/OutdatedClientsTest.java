package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.host.HostEntryFrames;
import java.security.SecureRandom;
import org.agrona.concurrent.CachedEpochClock;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests for how long clients older than 0.8 keep the feature level at 8. */
class OutdatedClientsTest {
    private static final long SESSION_TIMEOUT_NS = 10;
    private static final long WAIT_NS = 2 * SESSION_TIMEOUT_NS;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final AccessControl access = new AccessControl(
            () -> Secrets.NONE, new SecureRandom(), new CachedEpochClock(), clock, () -> SESSION_TIMEOUT_NS);
    private final Engine engine = new Engine(Limits.small());
    private final HostEntryFrames frames = new HostEntryFrames();

    @BeforeEach
    void startAtLevel8() {
        apply(frames.clusterStart(1, 2, 3));
        apply(frames.raiseLevel(FeatureLevel.V0_8, 0));
        access.attach(engine);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void shouldHoldTheLevelUntilAnOutdatedClientHasBeenAwayLongEnoughToReconnect() {
        connect(8);
        assertThat(highestLevel()).isEqualTo(FeatureLevel.NEWEST);

        final AuthenticatedClient outdated = connect(7);
        clock.advance(10 * WAIT_NS);
        assertThat(access.check(outdated)).isNull();
        clock.advance(WAIT_NS - 1);
        assertThat(highestLevel()).isEqualTo(FeatureLevel.V0_8);
        assertThat(access.outdated().holdsLevel(outdated)).isTrue();

        clock.advance(1);
        assertThat(highestLevel()).isEqualTo(FeatureLevel.NEWEST);
        assertThat(access.outdated().holdsLevel(outdated)).isFalse();
    }

    @Test
    void shouldWaitForReconnectionsAfterAStartAndAfterAnElection() {
        apply(frames.raiseChunkIds(2));
        assertThat(OutdatedClients.highestLevelAtStart(engine)).isEqualTo(FeatureLevel.V0_8);
        assertThat(highestLevel()).isEqualTo(FeatureLevel.V0_8);
        clock.advance(WAIT_NS);
        assertThat(highestLevel()).isEqualTo(FeatureLevel.NEWEST);

        access.onLeader(engine);
        assertThat(highestLevel()).isEqualTo(FeatureLevel.V0_8);
    }

    @Test
    void shouldDisconnectAnOutdatedClientThatWasAdmittedWhileTheLevelRose() {
        final AuthenticatedClient outdated = connect(7);
        final AuthenticatedClient supported = connect(8);

        apply(frames.raiseLevel(FeatureLevel.V0_9, 0));
        access.work(engine);

        assertThat(access.check(outdated)).isNotNull();
        assertThat(access.check(supported)).isNull();
        assertThat(access.outdated().holdsLevel(outdated)).isFalse();
    }

    private int highestLevel() {
        return access.outdated().highestLevel(engine);
    }

    private AuthenticatedClient connect(final int schemaVersion) {
        return access.clients().add(ClientIdentity.NONE, Role.CHUNK, "10.0.0.1", schemaVersion);
    }

    private void apply(final int length) {
        engine.onEntry(LogPosition.after(engine.position(), length), 1, 0, frames.buffer(), 0, length, ReplySink.NONE);
    }
}
