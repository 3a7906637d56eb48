package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.agent.SpaceDemand.Offerer;
import io.stowage.probe.SpaceLimit;
import io.stowage.probe.SpaceLimit.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OfferWatchTest {
    private static final SpaceLimit DISK = new SpaceLimit("the disk", Kind.FREE, 1_000);
    private static final Offerer OWN = Offerer.serving(new UUID(0, 0xCAFE_F00DL));
    private static final String CONFLICT = "the disk is also offered by process 7";

    @Test
    void shouldWarnIfTwoProcessesOfferMoreThanIsFree() {
        assertThat(conflict(all(950, DISK), all(950, DISK))).isEqualTo(CONFLICT);
        assertThat(conflict(sized(600, 0), sized(600, 0))).isEqualTo(CONFLICT);
        assertThat(conflict(sized(500, 0), sized(500, 0))).isEmpty();
        assertThat(conflict(all(950, DISK), all(950, new SpaceLimit("another disk", Kind.FREE, 1_000))))
                .isEmpty();
    }

    @Test
    void shouldLeaveTheProcessesOfOneCluster() {
        final SpaceOffer offer = all(950, DISK);
        final List<SpaceDemand> demands = new ArrayList<>(SpaceDemand.of(offer, OWN, 1));

        demands.addAll(SpaceDemand.of(offer, new Offerer(6, "cafef00d_1"), 1));
        assertThat(OfferWatch.conflictOf(offer, OWN, demands)).isEmpty();

        demands.addAll(SpaceDemand.of(offer, new Offerer(7, "cafe_2"), 1));
        assertThat(OfferWatch.conflictOf(offer, OWN, demands)).isEqualTo(CONFLICT);
    }

    @Test
    void shouldNotCountWhatIsWrittenAlready() {
        assertThat(conflict(sized(900, 400), sized(900, 400))).isEmpty();
    }

    @Test
    void shouldWarnOnlyTheProcessThatHasNoSizeYet() {
        assertThat(conflict(sized(400, 0), all(950, DISK))).isEmpty();
        assertThat(conflict(all(950, DISK), sized(400, 0))).isEqualTo(CONFLICT);
    }

    @Test
    void shouldCompareTheSpaceBelowQuotasAndReservations() {
        assertThat(conflict(all(400, quota("a", 0), DISK), all(400, quota("b", 0), DISK)))
                .isEmpty();
        assertThat(conflict(all(800, quota("a", 0), DISK), all(800, quota("b", 0), DISK)))
                .isEqualTo(CONFLICT);
        assertThat(conflict(all(800, quota("a", 700), DISK), all(800, quota("b", 0), DISK)))
                .isEmpty();
    }

    @Test
    void shouldCountWholeCapacitiesInAPoolOfWhichOnlyTheSizeIsKnown() {
        final SpaceOffer halfFull = new SpaceOffer(800, 400, false, List.of(new SpaceLimit("pool", Kind.SIZE, 1_000)));

        assertThat(conflict(halfFull, halfFull)).isEqualTo("pool is also offered by process 7");
    }

    @Test
    void shouldFitTheLargestDemandIntoASocketNameAndIgnoreOtherTexts() {
        final SpaceDemand largest = new SpaceDemand(
                SpaceDemand.identify(DISK), new Offerer(4_194_304, OWN.token()), 999_999_999, 1L << 48, true);

        assertThat(largest.text()).hasSizeLessThanOrEqualTo(107);
        assertThat(SpaceDemand.parse(largest.text())).contains(largest);
        assertThat(SpaceDemand.parse(SpaceDemand.PREFIX + "a/7/b/1/99999999999999999999/all"))
                .isEmpty();
    }

    private static String conflict(final SpaceOffer own, final SpaceOffer ofOtherProcess) {
        final List<SpaceDemand> demands = new ArrayList<>(SpaceDemand.of(own, OWN, 1));
        for (final SpaceDemand its : SpaceDemand.of(ofOtherProcess, OWN, 1)) {
            demands.add(new SpaceDemand(its.limit(), new Offerer(7, "other"), 1, its.bytes(), its.isSized()));
        }
        return OfferWatch.conflictOf(own, OWN, demands);
    }

    private static SpaceOffer all(final long capacityBytes, final SpaceLimit... limits) {
        return new SpaceOffer(capacityBytes, 0, false, List.of(limits));
    }

    private static SpaceOffer sized(final long capacityBytes, final long ownBytes) {
        return new SpaceOffer(capacityBytes, ownBytes, true, List.of(DISK));
    }

    private static SpaceLimit quota(final String name, final long reservedBytes) {
        return new SpaceLimit(name, name, Kind.FREE, 800, reservedBytes);
    }
}
