package io.stowage.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.server.lifecycle.ServerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberEndpointsTest {
    @Test
    void shouldDeriveAllEndpointsFromOnePort() {
        final MemberEndpoints endpoints = MemberEndpoints.parse("0=host0:5710,1=host1:6000");

        assertThat(endpoints.clusterMembers())
                .isEqualTo("0,host0:5710,host0:5711,host0:5712,host0:5713,host0:5714"
                        + "|1,host1:6000,host1:6001,host1:6002,host1:6003,host1:6004");
        assertThat(endpoints.ingressEndpoints()).isEqualTo("0=host0:5710,1=host1:6000");
        assertThat(endpoints.size()).isEqualTo(2);
        assertThat(endpoints.member(1).ingress()).isEqualTo("host1:6000");
    }

    @Test
    void shouldAcceptMembersInAnyOrderAndWithSpaces() {
        assertThat(MemberEndpoints.parse("2=c:5710, 0=a:5710 ,1=b:5710"))
                .isEqualTo(MemberEndpoints.parse("0=a:5710,1=b:5710,2=c:5710"));
    }

    @Test
    void shouldAcceptSeveralMembersOnOneHost() {
        assertThat(MemberEndpoints.parse("0=localhost:5710,1=localhost:5715,2=localhost:5720")
                        .size())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "'0=host0:5710,1=host1:6000', 'datagram:host0:5715,host1:6005'",
        "'0=localhost:5710,1=localhost:5716', 'datagram:localhost:5715,localhost:5721'",
        // Member 0's datagram port would be member 1's base port.
        "'0=localhost:5710,1=localhost:5715', ''",
        "0=host0:65531, ''"
    })
    void shouldUseNextPortForDatagramsIfAvailable(final String text, final String channel) {
        assertThat(MemberEndpoints.parse(text).datagramChannel()).isEqualTo(channel);
    }

    @ParameterizedTest
    @CsvSource({
        "'0=localhost:5710,1=127.0.0.1:5720,2=[::1]:5730', true",
        "'0=localhost:5710,1=10.0.0.1:5710', false",
        "0=host0:5710, false"
    })
    void shouldDetectWhetherAllMembersAreOnLoopback(final String text, final boolean areLoopback) {
        assertThat(MemberEndpoints.parse(text).areLoopback()).isEqualTo(areLoopback);
    }

    @ParameterizedTest
    @CsvSource({
        "'', has no id",
        "host0:5710, has no id",
        "=host0:5710, has no id",
        "0=host0, has no port",
        "0=:5710, has no host",
        "0=host0:http, has a port that is not a number from 1 to 65535",
        "0=host0:0, has a port that is not a number from 1 to 65535",
        "0=a:1;1=b:1, has a host that is neither a name nor an address (write IPv6 in brackets)",
        "0=a:1 1=b:1, has a host that is neither a name nor an address (write IPv6 in brackets)",
        "0=::1:5710, has a host that is neither a name nor an address (write IPv6 in brackets)",
    })
    void shouldExplainSyntaxErrors(final String text, final String cause) {
        assertThatThrownBy(() -> MemberEndpoints.parse(text))
                .isInstanceOf(ServerException.class)
                .hasMessage("'" + text + "' in the members '" + text + "' is not ID=HOST:PORT: it " + cause
                        + "; write them like 0=host0:5710,1=host1:5710,2=host2:5710");
    }

    @ParameterizedTest
    @CsvSource({"x=host0:5710, x", "-1=host0:5710, -1", "2147483648=host0:5710, 2147483648"})
    void shouldRefuseInvalidId(final String text, final String id) {
        assertThatThrownBy(() -> MemberEndpoints.parse(text))
                .isInstanceOf(ServerException.class)
                .hasMessage("'" + id + "' in the members '" + text
                        + "' is not a valid id from 0 to 2147483647; write them like"
                        + " 0=host0:5710,1=host1:5710,2=host2:5710");
    }

    @ParameterizedTest
    @CsvSource({"0=host0:65532, 65532", "0=host0:65535, 65535"})
    void shouldRefusePortThatIsTooHigh(final String text, final String port) {
        assertThatThrownBy(() -> MemberEndpoints.parse(text))
                .isInstanceOf(ServerException.class)
                .hasMessage("'" + port + "' in the members '" + text
                        + "' is not a valid port from 1 to 65531; write them like"
                        + " 0=host0:5710,1=host1:5710,2=host2:5710");
    }

    @Test
    void shouldRefuseDuplicateId() {
        assertThatThrownBy(() -> MemberEndpoints.parse("0=a:5710,0=b:5710"))
                .isInstanceOf(ServerException.class)
                .hasMessage("member 0 is named twice in '0=a:5710,0=b:5710'; give each its own id");
    }

    @Test
    void shouldRefuseMembersThatSharePorts() {
        assertThatThrownBy(() -> MemberEndpoints.parse("0=a:5710,1=A:5714"))
                .isInstanceOf(ServerException.class)
                .hasMessage("members 0 and 1 share ports of A: each takes 6 from its base port; leave at least"
                        + " that many between them");
    }

    @Test
    void shouldListMembersInUnknownIdError() {
        assertThatThrownBy(() -> MemberEndpoints.parse("0=a:5710,1=b:5710").member(2))
                .isInstanceOf(ServerException.class)
                .hasMessage("there is no member 2 among 0=a:5710,1=b:5710; correct the id, or the members");
    }
}
