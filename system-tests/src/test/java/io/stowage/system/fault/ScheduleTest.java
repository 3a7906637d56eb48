package io.stowage.system.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final Set<FaultKind> ALL = EnumSet.allOf(FaultKind.class);

    @Test
    void shouldDependOnlyOnTheSeed() {
        assertThat(rounds(1, ALL, 50)).isEqualTo(rounds(1, ALL, 50)).isNotEqualTo(rounds(2, ALL, 50));
    }

    @Test
    void shouldOpenARoundWithEveryKindBeforeRepeatingOne() {
        assertThat(rounds(3, ALL, ALL.size()).stream()
                        .map(round -> round.getFirst().kind()))
                .containsExactlyInAnyOrderElementsOf(ALL);
    }

    @Test
    void shouldOverlapFaultsButReplaceAtMostOneDirectory() {
        final Set<FaultKind> replacing = EnumSet.of(FaultKind.WIPED, FaultKind.WIPED_VOTER, FaultKind.FOREIGN);
        assertThat(rounds(4, ALL, 300))
                .anyMatch(round -> round.size() == 3)
                .allMatch(round -> round.stream()
                        .allMatch(fault -> fault.delayMs() < round.getFirst().durationMs()))
                .allMatch(round -> round.stream()
                                .filter(fault -> replacing.contains(fault.kind()))
                                .count()
                        <= 1);
    }

    @Test
    void shouldUseOnlyTheChosenKinds() {
        final Set<FaultKind> chosen = EnumSet.of(FaultKind.WIPED, FaultKind.KILL);
        assertThat(rounds(5, chosen, 50).stream().flatMap(List::stream).map(Fault::kind))
                .hasSameElementsAs(chosen);
    }

    @Test
    void shouldFlapMostlyTheLeadersLinkForSeveralElections() {
        assertThat(rounds(6, EnumSet.of(FaultKind.parse("flapping-link")), 100).stream()
                        .map(List::getFirst))
                .allMatch(fault -> fault.durationMs() >= 12_000)
                .filteredOn(fault -> fault.target() == 0)
                .hasSizeBetween(70, 90);
    }

    @Test
    void shouldBeginTheShortRunOfCiWithTheRarestSituations() {
        assertThat(rounds(
                                2231643,
                                EnumSet.complementOf(EnumSet.of(
                                        FaultKind.FOREIGN,
                                        FaultKind.FLAPPING_LINK,
                                        FaultKind.WIPED_MAJORITY,
                                        FaultKind.WIPED_ALL)),
                                4)
                        .stream()
                        .map(round -> round.getFirst().kind()))
                .containsExactly(
                        FaultKind.REFUSED_SENDS,
                        FaultKind.WIPED_VOTER,
                        FaultKind.DEPOSED_LEADER,
                        FaultKind.POWER_CUT_IN_SNAPSHOT);
    }

    private static List<List<Fault>> rounds(final long seed, final Set<FaultKind> kinds, final int count) {
        return Stream.generate(new Schedule(seed, kinds)::nextRound)
                .limit(count)
                .toList();
    }
}
