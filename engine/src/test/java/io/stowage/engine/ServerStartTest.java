package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.ServerStartEncoder;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A server may start with less than its disks know: on an empty volume, or after its machine was rolled back. */
class ServerStartTest {
    private static final int NO_ID = 0;

    private EngineFixture fixture = new EngineFixture();
    private int hosts = 100;

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldRefuseEveryCommandOnceAnOldDiskMeetsAnEmptyState() {
        start(0);

        assertThat(register(7)).isEqualTo(ResultCode.NOT_READY);

        assertThat(fixture.reason()).isEqualTo(Reason.STATE_LOST);
        assertThat(fixture.commandReply().found()).isEqualTo(7);
        assertThat(fixture.status().chunks()).isZero();
        assertThat(register(NO_ID)).isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.connectEm(1, 1)).isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.setConfig(ConfigKey.REBUILD_HEADROOM, 0)).isEqualTo(ResultCode.NOT_READY);
    }

    /** A machine that was reinstalled with its own disk hears from that disk before the other nodes. */
    @Test
    void shouldNoticeTheLossAlthoughANewDiskCameFirst() {
        start(0);
        final int chunk = fixture.healthyChunk(1, 100 * EXTENT);
        fixture.connectEm(1, 1);
        assertThat(fixture.reserve(1, 1, Provision.THICK, 3, 1)).isNotEqualTo(ResultCode.OK);

        assertThat(register(2)).isEqualTo(ResultCode.NOT_READY);

        assertThat(fixture.keepAlive(chunk, 1, -1, 100 * EXTENT, 0)).isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.reserve(1, 1, Provision.THICK, 1, 1)).isEqualTo(ResultCode.NOT_READY);
    }

    @Test
    void shouldStayLostAfterARestartOrACopy() {
        start(0);
        register(7);

        start(1_000);
        restore(2_000);

        assertThat(register(7)).isEqualTo(ResultCode.NOT_READY);
    }

    @Test
    void shouldLetNoStrayDiskStopAClusterThatHasGrantedSpace() {
        start(0);
        fixture.healthyChunk(1, 100 * EXTENT);
        fixture.connectEm(1, 1);
        assertThat(fixture.reserve(1, 1, Provision.THICK, 1, 1)).isEqualTo(ResultCode.OK);
        start(1_000);

        assertThat(idOf(7)).isEqualTo(7);

        assertThat(fixture.reserve(1, 1, Provision.THICK, 1, 1)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldTakeOldDisksBackAfterARestore() {
        start(0);
        restore(1_000);

        assertThat(idOf(7)).isEqualTo(7);
    }

    @Test
    void shouldNumberTheFirstChunksFromOneAfterRestarts() {
        start(1_000);
        start(2_000);

        assertThat(idOf(NO_ID)).isEqualTo(1);
        assertThat(idOf(NO_ID)).isEqualTo(2);
    }

    @Test
    void shouldLeaveTheIdsOfARolledBackHistoryToTheirDisks() {
        idOf(NO_ID);
        start(5_000);
        start(1_000);

        assertThat(idOf(NO_ID)).isEqualTo(1_000);
        assertThat(idOf(NO_ID)).isEqualTo(1_001);
        assertThat(idOf(2)).isEqualTo(2);
    }

    @Test
    void shouldRefuseEveryRemovedChunkAfterASkip() {
        for (int chunk = 1; chunk <= 300; chunk++) {
            remove(idOf(NO_ID));
        }
        start(1_000);
        idOf(NO_ID);

        assertThat(register(1)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.CHUNK_REMOVED);
    }

    @Test
    void shouldIgnoreTheEntryBelowLevel9() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_8);
        start(0);

        assertThat(idOf(7)).isEqualTo(7);
    }

    private void start(final int firstNewChunk) {
        fixture.apply(
                0,
                buffer -> new ServerStartEncoder()
                        .wrapAndApplyHeader(buffer, 0, fixture.headerEncoder)
                        .firstNewChunk(firstNewChunk)
                        .encodedLength());
    }

    private void restore(final int firstNewChunk) {
        fixture.apply(
                0,
                buffer -> new RaiseChunkIdsEncoder()
                        .wrapAndApplyHeader(buffer, 0, fixture.headerEncoder)
                        .firstNewChunk(firstNewChunk)
                        .encodedLength());
    }

    private int idOf(final int storedId) {
        assertThat(register(storedId)).isEqualTo(ResultCode.OK);
        return fixture.chunk();
    }

    /** Registers a disk on a new node, as a daemon that stores the ID. */
    private ResultCode register(final int storedId) {
        final String ip = "10.0." + ++hosts / 200 + "." + (1 + hosts % 200);
        return fixture.send(buffer -> {
            final RegisterChunkEncoder encoder =
                    new RegistrationWriter().chunk(buffer, IpAddresses.parse(ip), 10_000, "");
            fixture.header(encoder.header(), Role.CHUNK, storedId, 1);
            return encoder.keepsId(BooleanType.TRUE)
                    .emptyDisk(storedId == NO_ID ? BooleanType.TRUE : BooleanType.FALSE)
                    .encodedLength();
        });
    }

    private void remove(final int chunk) {
        fixture.send(buffer -> {
            final RemoveChunkEncoder encoder =
                    new RemoveChunkEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.chunk(chunk).encodedLength();
        });
        final ResultCode removed = fixture.send(buffer -> {
            final CompleteRemovalEncoder encoder =
                    new CompleteRemovalEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.chunk(chunk).removeNode(BooleanType.TRUE).encodedLength();
        });
        assertThat(removed).isEqualTo(ResultCode.OK);
    }
}
