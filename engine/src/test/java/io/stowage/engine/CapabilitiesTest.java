package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CapabilityEnabledDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.HoldCapabilityEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusQueryEncoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a capability is enabled permanently once all chunks, or all extent managers, support it. A later client
 * without it is refused, and the reply names the missing capability.
 */
class CapabilitiesTest {
    private static final long ENCRYPTS = 1;
    private static final long COMPRESSES = 2;

    private final EngineFixture fixture = new EngineFixture();
    private final KeepAliveWriter alive = new KeepAliveWriter();
    private final RegistrationWriter registration = new RegistrationWriter();

    @BeforeEach
    void twoChunks() {
        fixture.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 10_000);
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        fixture.healthyChunk(1, 100 * GIB);
        fixture.healthyChunk(2, 100 * GIB);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private void reportCapabilities(final int chunk, final long capabilities) {
        fixture.send(buffer -> {
            fixture.header(
                    alive.wrap(buffer, chunk, -1).capabilities(capabilities).header(), Role.CHUNK, chunk, 1);
            alive.tier(Tier.CAPACITY, 100 * GIB);
            return alive.encodedLength();
        });
    }

    private void advanceSeconds(final int seconds) {
        for (int i = 0; i < seconds; i++) {
            fixture.tick(1_000);
        }
    }

    private ResultCode register(final String ip, final long capabilities) {
        return fixture.send(buffer -> {
            final var encoder = registration.chunk(buffer, IpAddresses.parse(ip), 1, "");
            fixture.header(encoder.capabilities(capabilities).header(), Role.CHUNK, 0, 1);
            return encoder.encodedLength();
        });
    }

    private ResultCode hold(final long capabilities, final boolean on, final boolean ofManagers) {
        return fixture.send(buffer -> {
            final var encoder = new HoldCapabilityEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.capabilities(capabilities)
                    .on(on ? BooleanType.TRUE : BooleanType.FALSE)
                    .ofExtentManagers(ofManagers ? BooleanType.TRUE : BooleanType.FALSE)
                    .encodedLength();
        });
    }

    private ResultCode connect(final int em, final long capabilities) {
        return connect(fixture, Role.EXTENT_MANAGER, em, capabilities, ConnectEmEncoder.SCHEMA_VERSION);
    }

    private static ResultCode connect(
            final EngineFixture engine, final Role role, final int em, final long capabilities, final int schema) {
        return engine.send(buffer -> {
            final var encoder = Blank.message(new ConnectEmEncoder(), buffer, engine.headerEncoder);
            engine.header(encoder.header(), role, em, 1);
            engine.headerEncoder.version(schema);
            return encoder.capabilities(capabilities).encodedLength();
        });
    }

    private StatusReplyDecoder status() {
        fixture.query(buffer -> {
            final var query = new StatusQueryEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(query.header(), Role.OPERATOR, 0, 0);
            return query.encodedLength();
        });
        return new StatusReplyDecoder().wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder);
    }

    @Test
    void shouldEnableCommonCapabilitiesOnceTheTopologyIsStable() {
        reportCapabilities(1, ENCRYPTS | COMPRESSES);
        advanceSeconds(20);
        assertThat(status().enabledCapabilities()).isZero();

        reportCapabilities(2, ENCRYPTS);
        advanceSeconds(1);
        assertThat(status().enabledCapabilities()).isEqualTo(ENCRYPTS);
        assertThat(fixture.events).contains(CapabilityEnabledDecoder.TEMPLATE_ID);

        assertThat(register("10.0.0.9", COMPRESSES)).isEqualTo(ResultCode.CAPABILITY_MISSING);
        assertThat(fixture.reason()).isEqualTo(Reason.MISSING_CAPABILITIES);
        assertThat(fixture.commandReply().found()).isEqualTo(ENCRYPTS);
        assertThat(register("10.0.0.9", ENCRYPTS)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldNotEnableCapabilitiesWhileChunksAreStillJoining() {
        reportCapabilities(1, ENCRYPTS);
        reportCapabilities(2, ENCRYPTS);
        advanceSeconds(5);
        assertThat(status().enabledCapabilities()).isZero();
        assertThat(register("10.0.0.9", 0)).isEqualTo(ResultCode.OK);
        advanceSeconds(60);
        assertThat(status().enabledCapabilities()).isZero();
    }

    @Test
    void shouldHoldOnlyCapabilitiesNotYetEnabled() {
        assertThat(hold(ENCRYPTS, true, false)).isEqualTo(ResultCode.OK);
        reportCapabilities(1, ENCRYPTS | COMPRESSES);
        reportCapabilities(2, ENCRYPTS | COMPRESSES);
        advanceSeconds(20);
        assertThat(status().enabledCapabilities()).isEqualTo(COMPRESSES);
        assertThat(status().heldCapabilities()).isEqualTo(ENCRYPTS);
        assertThat(hold(COMPRESSES, true, false)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.CAPABILITY_IN_USE);

        hold(ENCRYPTS, false, false);
        advanceSeconds(1);
        assertThat(status().enabledCapabilities()).isEqualTo(ENCRYPTS | COMPRESSES);
    }

    @Test
    void shouldEnableCommonExtentManagerCapabilities() {
        connect(1, ENCRYPTS);
        connect(2, ENCRYPTS | COMPRESSES);
        advanceSeconds(20);
        assertThat(status().enabledEmCapabilities()).isEqualTo(ENCRYPTS);
        assertThat(status().enabledCapabilities()).isZero();
        assertThat(connect(3, COMPRESSES)).isEqualTo(ResultCode.CAPABILITY_MISSING);
    }

    @Test
    void shouldIgnoreCapabilitiesOfSchemaVersion1Clients() {
        assertThat(connect(fixture, Role.EXTENT_MANAGER, 1, ENCRYPTS, 1)).isEqualTo(ResultCode.OK);
        advanceSeconds(20);
        assertThat(status().enabledEmCapabilities()).isZero();
        assertThat(connect(2, 0)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldIgnoreCapabilitiesReportedAtLevel1() {
        try (EngineFixture upgraded = new EngineFixture(FeatureLevel.V0_1)) {
            upgraded.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 0);
            connect(upgraded, Role.EXTENT_MANAGER, 1, ENCRYPTS, 1);
            upgraded.raiseLevel(FeatureLevel.NEWEST);
            upgraded.tick(1_000);
            upgraded.tick(1_000);
            assertThat(connect(upgraded, Role.EXTENT_MANAGER, 2, 0, ConnectEmEncoder.SCHEMA_VERSION))
                    .isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldDecideALogOfLevel2AsVersion02Did() {
        try (EngineFixture level2 = new EngineFixture(FeatureLevel.V0_2)) {
            level2.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 0);
            connect(level2, Role.EXTENT_MANAGER, 1, ENCRYPTS, 1);
            level2.tick(1_000);
            assertThat(connect(level2, Role.OPERATOR, 2, 0, 2)).isEqualTo(ResultCode.CAPABILITY_MISSING);
        }
    }

    /**
     * {@code stowage alloc} and {@code stowage chunk register} act for a daemon without knowing its capabilities. The
     * daemon itself must still support the enabled ones.
     */
    @Test
    void shouldExemptOperatorsFromCapabilityChecks() {
        connect(1, ENCRYPTS);
        reportCapabilities(1, ENCRYPTS);
        reportCapabilities(2, ENCRYPTS);
        advanceSeconds(20);
        assertThat(status().enabledEmCapabilities()).isEqualTo(ENCRYPTS);
        assertThat(status().enabledCapabilities()).isEqualTo(ENCRYPTS);

        assertThat(connect(fixture, Role.OPERATOR, 1_000, 0, ConnectEmEncoder.SCHEMA_VERSION))
                .isEqualTo(ResultCode.OK);
        assertThat(fixture.registerChunk("10.0.0.9", 1)).isEqualTo(ResultCode.OK);
        assertThat(connect(1_000, 0)).isEqualTo(ResultCode.CAPABILITY_MISSING);
        assertThat(register("10.0.0.9", 0)).isEqualTo(ResultCode.CAPABILITY_MISSING);
    }
}
