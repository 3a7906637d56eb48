package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressChoiceTest {
    private static final String BRIDGE = "172.17.0.1";

    private final Map<String, List<String>> names = new HashMap<>(Map.of("localhost", List.of("127.0.0.1", "::1")));
    private final Map<InetAddress, InetAddress> routes = new HashMap<>();
    private final List<InetAddress> defaults = new ArrayList<>();

    @Test
    void shouldPreferTheRouteToTheServerToTheDefaultRoute() {
        defaults.add(ip("192.168.1.5"));
        route("10.0.0.1", "10.0.0.7");

        assertThat(towards("10.0.0.1")).isEqualTo("10.0.0.7");
    }

    @Test
    void shouldUseTheFamilyThatHasARoute() {
        names.put("alpha", List.of("10.0.0.1", "fd00::1"));
        route("fd00::1", "fd00::7");

        assertThat(ip(towards("alpha"))).isEqualTo(ip("fd00::7"));
    }

    @Test
    void shouldAskWhileTheServerHasNoAddressOrNoRoute() {
        defaults.add(ip("192.168.1.5"));

        assertThatThrownBy(() -> towards("alpha")).hasMessageContainingAll("cannot resolve alpha", "--data-ip");
        assertThatThrownBy(() -> towards("10.0.0.1")).hasMessageContainingAll("no route to 10.0.0.1", "--data-ip");
    }

    @Test
    void shouldDecideByTheOtherMembersThatCanBeReached() {
        names.put("alpha", List.of("127.0.1.1"));
        route("10.0.0.99", "10.0.0.99");
        route("10.0.0.2", "10.0.0.7");

        assertThat(towards("alpha", "unresolved", "10.0.0.99", "10.0.0.2")).isEqualTo("10.0.0.7");
        assertThat(towards("10.0.0.99")).isEqualTo("10.0.0.99");
    }

    @Test
    void shouldAskIfMembersAreReachedFromDifferentAddresses() {
        route("10.0.0.1", "10.0.0.7");
        route("10.1.0.1", "10.1.0.7");

        assertThatThrownBy(() -> towards("10.0.0.1", "10.1.0.1"))
                .hasMessageContainingAll("10.0.0.7, 10.1.0.7", "--data-ip");
    }

    @Test
    void shouldAskIfTheRouteUsesAnAddressThatOtherMachinesMayHave() {
        route("172.17.0.2", BRIDGE);
        route("fe80::1", "fe80::7");

        assertThatThrownBy(() -> towards("172.17.0.2")).hasMessageContainingAll("bridge docker0", "--data-ip");
        assertThatThrownBy(() -> towards("fe80::1")).hasMessageContainingAll("only on one link", "--data-ip");
    }

    @Test
    void shouldTakeTheAddressOnWhichALocalServerListens() {
        defaults.add(ip("192.168.1.5"));
        route("10.0.0.7", "10.0.0.7");

        assertThat(beside("0.0.0.0", "10.0.0.7")).isEqualTo("10.0.0.7");
        assertThat(beside("0.0.0.0")).isEqualTo("192.168.1.5");
        assertThat(towards("localhost")).isEqualTo("192.168.1.5");
    }

    @Test
    void shouldTakeLoopbackOnlyIfNoOtherMachineCanConnect() {
        defaults.add(ip(BRIDGE));

        assertThat(beside()).isEqualTo("127.0.0.1");
        assertThat(beside("localhost")).isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> beside("localhost", "0.0.0.0")).hasMessageContaining("--data-ip");
        assertThatThrownBy(() -> beside("unresolved")).hasMessageContaining("--data-ip");
    }

    private String towards(final String... servers) {
        return new AddressChoice(new Machine())
                .choose(List.of(servers), () -> List.of("localhost"))
                .ip();
    }

    private String beside(final String... listeners) {
        return new AddressChoice(new Machine())
                .choose(List.of(), () -> List.of(listeners))
                .ip();
    }

    private void route(final String destination, final String source) {
        routes.put(ip(destination), ip(source));
    }

    private static InetAddress ip(final String text) {
        return InetAddress.ofLiteral(text);
    }

    private final class Machine implements AddressChoice.Network {
        @Override
        public List<InetAddress> resolve(final String host) {
            final Stream<String> literals =
                    host.matches("[a-z]+") ? names.getOrDefault(host, List.of()).stream() : Stream.of(host);
            return literals.map(AddressChoiceTest::ip).toList();
        }

        @Override
        public Optional<InetAddress> sourceFor(final InetAddress destination) {
            return Optional.ofNullable(routes.get(destination));
        }

        @Override
        public List<InetAddress> defaultSources() {
            return defaults;
        }

        @Override
        public Optional<String> bridgeOf(final InetAddress address) {
            return address.equals(ip(BRIDGE)) ? Optional.of("docker0") : Optional.empty();
        }
    }
}
