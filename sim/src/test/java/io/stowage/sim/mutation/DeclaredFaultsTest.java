package io.stowage.sim.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.sim.safety.SafetySimulation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that every declared fault still matches the code and is detected. The ordinary build simulates a few of them,
 * and the long tests all.
 */
class DeclaredFaultsTest {
    private static final int STEPS = 600;

    /** Enough virtual time for a slow disk to lose its score. */
    private static final int FULL_STEPS = 4_000;

    static Stream<String> names() {
        return MutationCheck.faults().stream().map(Fault::name);
    }

    @ParameterizedTest
    @MethodSource("names")
    void shouldStillMatchTheCode(final String name) {
        // given
        final Fault fault = MutationCheck.fault(name);

        // when, then: an edit that does not match throws, and the JVM verifies the edited classes
        assertThat(fault.open()).isNotNull();
        assertThat(fault.openWithOwnInvariantOnly()).isNotNull();
    }

    @Test
    void shouldCoverEveryInvariantWithDistinctNames() {
        // when
        final List<Fault> faults = MutationCheck.faults();

        // then
        final Set<Invariant> invariants = faults.stream().map(Fault::invariant).collect(Collectors.toSet());
        assertThat(invariants).isEqualTo(EnumSet.allOf(Invariant.class));
        assertThat(faults).extracting(Fault::name).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(20);
        assertThat(faults)
                .extracting(Fault::description)
                .doesNotHaveDuplicates()
                .allMatch(text -> text.endsWith("."));
    }

    @Test
    @Tag("slow")
    void shouldDetectSampleFaultsByTheirOwnInvariants() {
        // given
        final List<Fault> faults = List.of(
                MutationCheck.fault("fresh-dropped"),
                MutationCheck.fault("excluded-chosen"),
                MutationCheck.fault("headroom-ignored"));
        final List<MutationResult> reported = new ArrayList<>();

        // when
        final List<MutationResult> results = new MutationCheck(5, STEPS).run(faults, reported::add);

        // then
        assertThat(results).extracting(MutationResult::fault).isEqualTo(faults);
        assertThat(results).allMatch(MutationResult::found);
        assertThat(results)
                .allSatisfy(result -> assertThat(alone(result))
                        .isEqualTo(result.fault().invariant().name()));
        assertThat(reported).isEqualTo(results);
    }

    @Test
    @Tag("long")
    void shouldDetectEveryFaultOfTheDefaultMode() {
        // given
        final List<Fault> faults = MutationCheck.faults().stream()
                .filter(fault -> !fault.invariant().needsKeeper())
                .toList();

        // when
        final List<MutationResult> results = new MutationCheck(200, FULL_STEPS).run(faults, _ -> {});

        // then
        assertThat(results).filteredOn(result -> !result.found()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("safetyFaults")
    @Tag("sized")
    @Tag("slow")
    void shouldDetectEveryFaultOfTheKeeperModes(final String name) {
        // given
        final Fault fault = MutationCheck.fault(name);

        // when
        final List<MutationResult> results =
                new MutationCheck(200, SafetySimulation.STEPS).run(List.of(fault), _ -> {});

        // then
        assertThat(alone(results.getFirst())).isEqualTo(fault.invariant().name());
    }

    /** Returns all faults of the keeper simulations in the long tests, and a small sample in the ordinary build. */
    static Stream<String> safetyFaults() {
        return Boolean.getBoolean("tests.long")
                ? names().filter(name -> MutationCheck.fault(name).invariant().needsKeeper())
                : Stream.of(
                        "survival-outlives-chunk",
                        "one-shard-suffices",
                        "refused-hold-stays",
                        "write-range-undeclared");
    }

    @Test
    void shouldReportAnUndetectedFault() {
        // given: in a single step nothing can be chosen wrongly
        final Fault fault = MutationCheck.fault("excluded-chosen");

        // when
        final List<MutationResult> results = new MutationCheck(2, 1).run(List.of(fault), result -> {});

        // then
        assertThat(results).containsExactly(new MutationResult(fault, null, null, 2));
        assertThat(MutationTable.of(results)).isEqualTo("""
                        fault            inv  found by   seeds   step  alone      seeds
                        excluded-chosen  S5   NOT FOUND      2      -  -              -
                        0 of 1 faults found
                        """);
    }

    @Test
    void shouldRejectAnUnknownFaultAndZeroSeeds() {
        assertThatThrownBy(() -> MutationCheck.fault("no-such-fault"))
                .hasMessage("there is no fault 'no-such-fault'; faults.txt and ClientFault in the sources list them");
        assertThatThrownBy(() -> new MutationCheck(0, 10))
                .hasMessage("a mutation check needs at least one seed and one step; found 0 and 10");
    }

    @Test
    void shouldNameTheLineOfTheTableThatItCannotRead() {
        final String line = "typo | S1 | space.Reports.replace | result of Math.max: nought | It is wrong.";

        assertThatThrownBy(() -> FaultTable.fault(line))
                .hasMessage("faults.txt: cannot read 'nought', in the line: " + line);
    }

    private static String alone(final MutationResult result) {
        return Objects.requireNonNull(result.alone(), result::toString).check();
    }
}
