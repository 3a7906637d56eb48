package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.cluster.lifecycle.LeaderFitness.Fault;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderFitnessTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private final LeaderFitness fitness = new LeaderFitness(0, 2);
    private long nowNs;

    @ParameterizedTest
    @CsvSource({
        "slow, DISK_SLOW",
        "hung, DISK_HUNG",
        "full, DISK_FULL",
        "expired, CERTIFICATE_EXPIRED",
        "misnamed, CERTIFICATE_NAME"
    })
    void shouldTransferLeadershipOnlyToAHealthyMajority(final String state, final Fault fault) {
        assertThat(verdict(state, state, state)).isNull();
        assertThat(verdict(state, "fit")).as("a member has no report").isNull();
        for (final String other : List.of(
                "slow",
                "hung",
                "stalling",
                "full",
                "filling",
                "expired",
                "expiring",
                "misnamed",
                "lagging",
                "electing")) {
            assertThat(verdict(state, "fit", other)).as(other).isNull();
        }
        assertThat(fitness.check(true, members(state, "fit", "fit"), nowNs, NOW_MS))
                .as("not confirmed yet")
                .isNull();
        assertThat(verdict(state, "fit", "fit")).isEqualTo(fault);

        fitness.onTransfer(fault, nowNs);
        assertThat(verdict(state, "fit", "fit")).as("elected again").isEqualTo(fault);
        assertThat(fitness.check(false, members(state, "fit", "fit"), nowNs, NOW_MS))
                .as("as a follower")
                .isNull();
    }

    @Test
    void shouldKeepLeadershipWithoutAFault() {
        assertThat(List.of("fit", "stalling", "filling", "expiring", "lagging"))
                .allMatch(state -> verdict(state, "fit", "fit") == null);
    }

    @Test
    void shouldTransferForHungDiskEvenIfAllCertificatesAreMisnamed() {
        assertThat(verdict("hung misnamed", "misnamed", "misnamed")).isEqualTo(Fault.DISK_HUNG);
    }

    @Test
    void shouldBackOffAfterEachSlowDiskTransfer() {
        for (int factor = 1; factor <= 8; factor *= 2) {
            fitness.onTransfer(Fault.DISK_SLOW, nowNs);
            final long dueNs = nowNs + factor * LeaderFitness.FIRST_BACKOFF_NS;
            assertThat(verdict("fit", "fit", "fit")).isNull();
            assertThat(verdict("hung", "fit", "fit")).isEqualTo(Fault.DISK_HUNG);
            while (nowNs < dueNs) {
                assertThat(verdict("slow", "fit", "fit")).isNull();
            }
            assertThat(verdict("slow", "fit", "fit")).isEqualTo(Fault.DISK_SLOW);
        }
    }

    private @Nullable Fault verdict(final String... states) {
        fitness.check(true, members(states), nowNs, NOW_MS);
        nowNs += LeaderFitness.CONFIRM_NS;
        return fitness.check(true, members(states), nowNs, NOW_MS);
    }

    private static List<MemberStatus> members(final String... states) {
        return IntStream.range(0, states.length)
                .mapToObj(id -> member(id, states[id]))
                .toList();
    }

    private static MemberStatus member(final int id, final String state) {
        final boolean isHung = state.contains("hung");
        return new MemberStatus(
                id,
                !state.equals("electing"),
                0,
                0,
                state.equals("lagging") ? 5_000 : 0,
                Map.of("full", 255, "filling", 260).getOrDefault(state, 1_000),
                256,
                isHung
                        ? 9_000_000
                        : Map.of("slow", 3_000_000, "stalling", 3_000_000).getOrDefault(state, 500),
                isHung || state.equals("slow"),
                NOW_MS + Map.of("expired", -1, "expiring", 5_000).getOrDefault(state, 9_000_000),
                state.contains("misnamed"),
                0,
                true);
    }
}
