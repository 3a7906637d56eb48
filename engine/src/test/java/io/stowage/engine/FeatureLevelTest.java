package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConfigQueryEncoder;
import io.stowage.codecs.ConfigReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.UnknownLevelException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that the feature level is part of the replicated state: a log entry raises it, it never drops, and an unknown
 * level is rejected.
 */
class FeatureLevelTest {
    @Test
    void shouldStartAtLevel1() {
        try (Engine engine = new Engine(Limits.small())) {
            assertThat(engine.level()).isEqualTo(FeatureLevel.V0_1);
        }
    }

    @Test
    void shouldRaiseTheLevelByAnEntryAndNeverLowerIt() {
        try (EngineFixture fixture = new EngineFixture(FeatureLevel.V0_1)) {
            fixture.raiseLevel(FeatureLevel.V0_2);
            assertThat(fixture.engine.level()).isEqualTo(FeatureLevel.V0_2);
            final long before = fixture.engine.stateHash();

            fixture.raiseLevel(FeatureLevel.V0_1);

            assertThat(fixture.engine.level()).isEqualTo(FeatureLevel.V0_2);
            assertThat(fixture.engine.stateHash()).isEqualTo(before);
        }
    }

    @Test
    void shouldNameTheReleaseNeededForAnUnknownLevel() {
        try (EngineFixture fixture = new EngineFixture()) {
            final int unknown = FeatureLevel.NEWEST + 1;

            assertThatThrownBy(() -> fixture.raiseLevel(unknown))
                    .isInstanceOf(UnknownLevelException.class)
                    .hasMessage("this log is at feature level " + unknown
                            + ", and this program knows levels up to " + FeatureLevel.NEWEST
                            + ": start Stowage 1.0 or newer");
            assertThat(fixture.engine.level()).isEqualTo(FeatureLevel.NEWEST);
        }
    }

    @Test
    void shouldRecordFromLevel9ThatASettingWasSetToItsDefault() {
        try (EngineFixture fixture = new EngineFixture(FeatureLevel.V0_8)) {
            fixture.setConfig(ConfigKey.HIGH_WATER_PPM, Setting.HIGH_WATER_PPM.defaultValue());
            fixture.setConfig(ConfigKey.ELEVATE_LIMIT, 1);
            fixture.raiseLevel(FeatureLevel.V0_9);
            assertThat(setKeys(fixture)).containsExactly(ConfigKey.ELEVATE_LIMIT);

            fixture.setConfig(ConfigKey.HIGH_WATER_PPM, Setting.HIGH_WATER_PPM.defaultValue());

            assertThat(setKeys(fixture)).containsExactly(ConfigKey.ELEVATE_LIMIT, ConfigKey.HIGH_WATER_PPM);
        }
    }

    private static List<ConfigKey> setKeys(final EngineFixture fixture) {
        fixture.local.submit(fixture.local
                .begin(new ConfigQueryEncoder(), fixture.operator())
                .encodedLength());
        final List<ConfigKey> keys = new ArrayList<>();
        for (final var row : fixture.local.reply(new ConfigReplyDecoder()).rows()) {
            if (row.changed() == BooleanType.TRUE) {
                keys.add(row.key());
            }
        }
        return keys;
    }

    @Test
    void shouldReplayALogThatContainsAnUpgrade() {
        try (EngineFixture fixture = new EngineFixture(FeatureLevel.V0_1);
                Engine replayed = new Engine(Limits.small())) {
            for (int number = 1; number <= 3; number++) {
                fixture.healthyChunk(number, 20 * GIB);
            }
            fixture.connectEm(1, 1);
            fixture.reserve(1, 1, Provision.THIN, 2, 2);
            fixture.raiseLevel(FeatureLevel.V0_2);
            fixture.reserve(1, 2, Provision.THIN, 2, 2);

            LoggedEngine.replay(fixture.log, replayed);

            assertThat(replayed.stateHash()).isEqualTo(fixture.engine.stateHash());
            assertThat(replayed.level()).isEqualTo(FeatureLevel.V0_2);
        }
    }

    @Test
    void shouldStartExtentManagerTimeoutsAtTheUpgradeToLevel3() {
        try (EngineFixture fixture = new EngineFixture(FeatureLevel.V0_2)) {
            fixture.healthyChunk(1, 20 * GIB);
            fixture.healthyChunk(2, 20 * GIB);
            fixture.connectEm(1, 1);
            final ReserveForRepositionWriter request = new ReserveForRepositionWriter();
            fixture.send(buffer -> {
                fixture.header(request.wrap(buffer, 1, RepositionKind.RECOVER), Role.EXTENT_MANAGER, 1, 1);
                request.takeSlots();
                request.item(0, 99).replicas((short) 2);
                request.source(1);
                return request.encodedLength();
            });
            assertThat(repositionsAfter(fixture, 300))
                    .as("level 2 takes none back")
                    .isOne();

            fixture.raiseLevel(FeatureLevel.V0_3);

            assertThat(repositionsAfter(fixture, 150)).isOne();
            assertThat(repositionsAfter(fixture, 1)).isZero();
        }
    }

    private static int repositionsAfter(final EngineFixture fixture, final int seconds) {
        for (int i = 0; i < seconds; i++) {
            fixture.tick(1_000);
        }
        final int[] count = {0};
        fixture.engine.visitRepositions((em, number, destination, sources) -> count[0]++);
        return count[0];
    }

    @Test
    void shouldReportTheLevelAndTheMembersBlockingAnUpgrade() {
        try (EngineFixture fixture = new EngineFixture(FeatureLevel.V0_1)) {
            fixture.engine.levelHeldBy(0b101);

            final StatusReplyDecoder held = fixture.status();
            assertThat(held.level()).isEqualTo(FeatureLevel.V0_1);
            assertThat(held.newestLevel()).isEqualTo(FeatureLevel.NEWEST);
            assertThat(held.levelHeldBy()).isEqualTo(0b101);

            fixture.raiseLevel(FeatureLevel.NEWEST);
            assertThat(fixture.status().levelHeldBy()).isZero();
        }
    }
}
