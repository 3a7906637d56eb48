package io.stowage.client.internal.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.internal.address.ClusterMembers.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterMembersTest {
    @Test
    void shouldReadTheMembersInTheirOrder() {
        final ClusterMembers members =
                ClusterMembers.parse("cluster:2=c.example:5710, 0=10.0.0.1:5711,1=[fd00::1]:5712");
        assertThat(members.members())
                .containsExactly(
                        new Member(2, "c.example", 5710),
                        new Member(0, "10.0.0.1", 5711),
                        new Member(1, "[fd00::1]", 5712));
        assertThat(members.ingressEndpoints()).isEqualTo("2=c.example:5710,0=10.0.0.1:5711,1=[fd00::1]:5712");
    }

    @Test
    void shouldDistinguishAMemberListFromAnAeronChannel() {
        assertThat(ClusterMembers.matches(ClusterMembers.EXAMPLE)).isTrue();
        assertThat(ClusterMembers.matches("aeron:udp?endpoint=cluster:5707")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "cluster:                  | a member is missing",
                "cluster:0=a:1,            | a member is missing",
                "cluster:a:1               | 'a:1' has no id",
                "cluster:x=a:1             | 'x=a:1' has an id that is not a non-negative integer",
                "cluster:-1=a:1            | '-1=a:1' has an id that is not a non-negative integer",
                "cluster:0=a               | '0=a' has no port",
                "cluster:0=[fd00::1]       | '0=[fd00::1]' has no port",
                "cluster:0=a:x             | '0=a:x' has a port that is not a number from 1 to 65535",
                "cluster:0=a:65536         | '0=a:65536' has a port that is not a number from 1 to 65535",
                "cluster:0=:1              | '0=:1' has no host",
                "cluster:0=fd00::1:1       | '0=fd00::1:1' has a host that is neither a name nor an address (write IPv6 in brackets)",
                "cluster:0=a b:1           | '0=a b:1' has a host that is neither a name nor an address (write IPv6 in brackets)",
                "cluster:0=a:1,0=b:1       | two members have the id 0",
                "cluster:0=a:1,1=a:1       | two members are at a:1",
            })
    void shouldExplainAnInvalidMemberList(final String channel, final String problem) {
        assertThatThrownBy(() -> StowageClient.connect(new SessionContext().channel(channel)))
                .isInstanceOf(StowageException.class)
                .hasMessage("'" + channel + "' does not name a cluster: " + problem
                        + "; write it like cluster:0=host0:5710,1=host1:5710,2=host2:5710");
    }
}
