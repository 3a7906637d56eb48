package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which speed an interface can carry. */
class CarriedSpeedTest {
    private static final NetworkTraffic NO_TRAFFIC = new NetworkTraffic(0, 0, 0, 0);

    @ParameterizedTest
    @CsvSource({"true, 20, 20", "false, 10, 10", "false, 0, 10", "true, 10, 10"})
    void shouldCountOnlyWhatABondSends(final boolean isSecondActive, final long ofBond, final long expected) {
        final List<NetworkCardReport> cards = List.of(
                card("bond0", "bond", ofBond, true, "eth0", "eth1"),
                card("eth0", NetworkCardReport.HARDWARE, 10, true),
                card("eth1", NetworkCardReport.HARDWARE, 10, isSecondActive));

        assertThat(new NetworkCards(cards).speedBitsPerSecond(cards.getFirst())).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"veth", "tun"})
    void shouldNotBelieveAVirtualCable(final String kind) {
        final NetworkCardReport cable = card("eth0", kind, 10, true);

        assertThat(new NetworkCards(List.of(cable)).speedBitsPerSecond(cable)).isZero();
    }

    @Test
    void shouldCountOnlyTheUplinkOfABridge() {
        final List<NetworkCardReport> cards = List.of(
                card("br0", "bridge", 10, true, "eth0", "guest"),
                card("eth0", NetworkCardReport.HARDWARE, 1, true),
                card("guest", "veth", 10, true));

        assertThat(new NetworkCards(cards).speedBitsPerSecond(cards.getFirst())).isEqualTo(1);
    }

    private static NetworkCardReport card(
            final String name, final String kind, final long speed, final boolean isActive, final String... members) {
        return new NetworkCardReport(
                name,
                1,
                kind,
                NetworkCardReport.State.UP,
                1_500,
                unknown(),
                List.of(),
                unknown(),
                Reading.measured(isActive),
                List.of(members),
                unknown(),
                speed == 0 ? unknown() : Reading.measured(speed),
                unknown(),
                unknown(),
                NO_TRAFFIC,
                NO_TRAFFIC);
    }

    private static <T> Reading<T> unknown() {
        return Reading.unavailable("not needed");
    }
}
