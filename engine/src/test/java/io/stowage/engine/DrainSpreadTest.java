package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.MoveFixture.MoveReply;
import io.stowage.engine.state.FeatureLevel;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A drain keeps the spread where it can, and its preview warns where it cannot. Each chunk is a node, and holds 100 segments at most. */
class DrainSpreadTest {
    private static final MoveReply WAITS = new MoveReply(ResultCode.NO_DOMAIN, Reason.SPREAD_AWAITED, 0);

    private MoveFixture fleet = new MoveFixture();

    @AfterEach
    void verifyAndClose() {
        fleet.close();
    }

    /** Creates three racks of two chunks and starts draining chunk 1, which shares its rack with chunk 2. */
    private void threeRacks(final int segments) {
        fleet.addChunks(segments, "a", "a", "b", "b", "c", "c");
        fleet.report();
        fleet.startDrain(1);
        fleet.advanceSeconds(2);
    }

    private MoveReply move() {
        return fleet.move(1, 3, 5);
    }

    @Test
    void shouldWaitForANeighbourInMaintenance() {
        threeRacks(30);
        fleet.maintenance(2, true);
        assertThat(move()).isEqualTo(WAITS);

        fleet.maintenance(2, false);
        assertThat(move().destination()).isEqualTo(2);
    }

    @Test
    void shouldWaitForAnUnresponsiveNeighbourUntilItIsLost() {
        threeRacks(30);
        fleet.setConfig(ConfigKey.RECOVER_DELAY_MS, 20_000);
        stopKeepAlives(2, 10);
        assertThat(move()).isEqualTo(WAITS);

        stopKeepAlives(2, 20);
        assertThat(fleet.status().lost()).isEqualTo(1);
        assertThat(move().destination()).isIn(4, 6);
    }

    @Test
    void shouldWaitForTheFirstKeepaliveOfAReplacement() {
        fleet.addChunks(30, "a", "b", "b", "c", "c");
        fleet.report();
        fleet.startDrain(1);
        fleet.registerNode("10.9.0.1", "new", "z", "a");
        fleet.registerChunk("10.9.0.1", 10_000);
        assertThat(fleet.move(1, 2, 4)).isEqualTo(WAITS);

        fleet.keepAlive(6, 1, -1, 100 * EXTENT, 0);
        assertThat(fleet.move(1, 2, 4).destination()).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"silent", "faulty", "failing"})
    void shouldNotWaitOnceTheSourceFails(final String how) {
        fleet.setConfig(ConfigKey.DISK_HEALTH_SHARE_PPM, 500_000);
        threeRacks(30);
        fleet.maintenance(2, true);
        assertThat(move()).isEqualTo(WAITS);

        switch (how) {
            case "silent" -> stopKeepAlives(1, 10);
            case "faulty" -> keepAlive(1, disk -> disk.warning(BooleanType.TRUE));
            default -> {
                keepAlive(1, disk -> disk.diskLatencyMicros(500).diskWarnings((short) 1));
                fleet.advanceSeconds(40);
            }
        }

        assertThat(move().destination()).isIn(4, 6);
    }

    @Test
    void shouldNotWaitForANeighbourThatIsAlsoDraining() {
        threeRacks(30);
        fleet.maintenance(2, true);
        fleet.startDrain(2);

        assertThat(move().destination()).isIn(4, 6);
    }

    @Test
    void shouldNotWaitForANeighbourThatWouldNotGetTheSegment() {
        threeRacks(30);
        fleet.maintenance(2, true);
        assertThat(fleet.requestReposition(
                        MoveFixture.EM, RepositionKind.MIGRATE, item -> item.segmentBytes(50 * EXTENT), 1, 3, 5))
                .isEqualTo(WAITS);

        fleet.held.put(2, 90);
        fleet.report();
        assertThat(move().destination()).as("it is at the high-water mark").isIn(4, 6);
    }

    @Test
    void shouldNotWaitWhereAnotherRackKeepsTheSpread() {
        fleet.addChunks(30, "a", "a", "b", "b", "c", "c", "d");
        fleet.report();
        fleet.startDrain(1);
        fleet.maintenance(2, true);

        assertThat(move().destination()).isEqualTo(7);
    }

    @Test
    void shouldKeepRackSpreadIfZoneSpreadIsLostAnyway() {
        fleet.chunk("x", "a", 100, 30);
        fleet.chunk("y", "b", 100, 30);
        fleet.chunk("z", "c", 100, 30);
        fleet.chunk("y", "b", 100, 0);
        fleet.chunk("y", "d", 100, 0);
        fleet.report();
        fleet.startDrain(1);
        fleet.maintenance(5, true);
        assertThat(fleet.move(1, 2, 3)).isEqualTo(WAITS);

        fleet.maintenance(5, false);
        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(5);
    }

    @Test
    void shouldWaitForThePreferredZone() {
        fleet.chunk("home", "a", 100, 30);
        fleet.chunk("home", "b", 100, 30);
        fleet.chunk("away", "c", 100, 30);
        fleet.chunk("home", "d", 100, 0);
        fleet.chunk("away", "e", 100, 0);
        fleet.report();
        fleet.startDrain(1);
        fleet.maintenance(4, true);

        assertThat(fleet.requestReposition(MoveFixture.EM, RepositionKind.MIGRATE, item -> item.preferZone(1), 1, 2, 3))
                .isEqualTo(WAITS);
        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(5);
    }

    /**
     * Before the first plan no chunk has a balance target, so ordinary placement would favour the one critical host.
     */
    @Test
    void shouldNotReduceRackSpreadForACriticalHost() {
        fleet.addChunks(30, "a", "a", "b");
        fleet.chunk("z", "b", 10_000, 0);
        fleet.addChunks(30, "c", "c", "b", "c");
        fleet.report();
        fleet.startDrain(1);

        assertThat(move().destination()).isEqualTo(2);
    }

    /** Previews draining chunk 1. The high-water mark is at 90 segments per chunk. */
    @ParameterizedTest
    @CsvSource({
        "a a b b c c, 45 45 45 45 45 45, 0",
        "a a b b c c, 60 60 60 60 60 60, 30",
        "a a b b c c d, 60 60 60 60 60 60 0, 0",
        "a a b b c c d d, 60 60 60 60 60 60 60 60, 0",
        "a a b b b b c c c c d d, 90 90 45 45 45 45 45 45 45 45 90 90, 30",
        "a a a a a a, 60 60 60 60 60 60, 0"
    })
    void shouldWarnWhereTheFreeSpaceCannotKeepTheSpread(final String racks, final String held, final int missing) {
        final String[] names = racks.split(" ", -1);
        final String[] segments = held.split(" ", -1);
        for (int i = 0; i < names.length; i++) {
            fleet.addChunks(Integer.parseInt(segments[i]), names[i]);
        }
        fleet.report();

        assertThat(fleet.queryDrain(1).feasible()).isEqualTo(BooleanType.TRUE);
        assertThat(fleet.queryDrain(1).lessSpread()).isEqualTo(missing > 0 ? BooleanType.TRUE : BooleanType.FALSE);
        assertThat(Math.round((double) fleet.queryDrain(1).spreadMissingBytes() / EXTENT))
                .isEqualTo(missing);
    }

    @Test
    void shouldNotEstimateTheSpreadOfADrainThatIsNotFeasible() {
        threeRacks(89);

        assertThat(fleet.queryDrain(1).feasible()).isEqualTo(BooleanType.FALSE);
        assertThat(fleet.queryDrain(1).lessSpread()).isEqualTo(BooleanType.FALSE);
    }

    @Test
    void shouldLoseAsMuchSpreadAsThePreviewSays() {
        threeRacks(60);
        fleet.maintenance(2, true);
        final long missing = Math.round((double) fleet.queryDrain(1).spreadMissingBytes() / EXTENT);
        fleet.maintenance(2, false);

        int elsewhere = 0;
        for (int i = 0; i < 60; i++) {
            final int destination = fleet.move(1, 3 + i % 2, 5 + i % 2).destination();
            fleet.completeMove(1, destination);
            elsewhere += destination == 2 ? 0 : 1;
        }

        assertThat(missing).isEqualTo(elsewhere).isEqualTo(30);
    }

    @Test
    void shouldNeitherWaitNorWarnAtLevel3() {
        fleet.close();
        fleet = new MoveFixture(FeatureLevel.V0_3);
        threeRacks(60);
        assertThat(fleet.queryDrain(1).lessSpread()).isEqualTo(BooleanType.FALSE);

        fleet.maintenance(2, true);
        assertThat(move().destination()).isIn(4, 6);
    }

    /** Advances time while every chunk except {@code unresponsive} sends keepalives. */
    private void stopKeepAlives(final int unresponsive, final int seconds) {
        fleet.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 5_000);
        for (int second = 0; second < seconds; second++) {
            fleet.held.keySet().stream()
                    .filter(chunk -> chunk != unresponsive)
                    .forEach(chunk -> keepAlive(chunk, disk -> {}));
            fleet.advanceSeconds(1);
        }
    }

    private void keepAlive(final int chunk, final Consumer<KeepAliveEncoder> fields) {
        final KeepAliveWriter alive = fleet.local.keepAlive(fleet.sender(Role.CHUNK, chunk, 1), -1);
        fields.accept(alive.fields());
        alive.tier(Tier.CAPACITY, 100 * EXTENT);
        fleet.local.require(fleet.local.submit(alive.encodedLength()));
    }
}
