package io.stowage.codecs.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "my_host-1.example.org:1, my_host-1.example.org, 1,     my_host-1.example.org:1",
        "' 10.0.0.1 : 65535 ',    10.0.0.1,              65535, 10.0.0.1:65535",
        "' [fd00::1] :5707',      fd00::1,               5707,  [fd00::1]:5707",
        "[fe80::1%eth0]:05707,    fe80::1%eth0,          5707,  [fe80::1%eth0]:5707",
    })
    void shouldReadHostAndPort(final String text, final String host, final int port, final String written) {
        assertThat(HostPort.parse(text))
                .isEqualTo(new HostPort(host, port))
                .isEqualTo(HostPort.parse(text, 9))
                .isEqualTo(HostPort.parseLenient(text))
                .hasToString(written);
    }

    @ParameterizedTest
    @CsvSource({
        "'',           has no port",
        "host,         has no port",
        "'host: ',     has no port",
        "[fd00::1],    has no port",
        ":5707,        has no host",
        "[]:5707,      has no host",
        "host:http,    has a port that is not a number from 1 to 65535",
        "host:0,       has a port that is not a number from 1 to 65535",
        "host:65536,   has a port that is not a number from 1 to 65535",
        "[fd00::1:1,   has brackets that do not enclose its host",
        "[fd00::1]x:1, has brackets that do not enclose its host",
        "fd00::1:5707, has a host that is neither a name nor an address (write IPv6 in brackets)",
        "a b:5707,     has a host that is neither a name nor an address (write IPv6 in brackets)",
    })
    void shouldExplainInvalidInput(final String text, final String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostPort.parse(text))
                .withMessage(cause);
    }

    @ParameterizedTest
    @CsvSource({"' host ', host:9", "[::1], [::1]:9", "::1, [::1]:9", "fd00::1:5707, [fd00::1:5707]:9", "host:0, host:0"
    })
    void shouldFillInTheDefaultPort(final String text, final String written) {
        assertThat(HostPort.parse(text, 9)).hasToString(written);
    }

    @Test
    void shouldNotTakeTheDefaultForABadPort() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostPort.parse("host:", 9))
                .withMessage("has no port");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostPort.parse("host:-1", 9))
                .withMessage("has a port that is not a number from 0 to 65535");
    }

    @ParameterizedTest
    @CsvSource({"host:x, host", "[::1]:1, [::1]", "[::1], ''", "host, ''"})
    void shouldFindTheHostWhateverThePort(final String text, final String host) {
        assertThat(HostPort.beforePort(text)).isEqualTo(host);
    }

    @Test
    void shouldParseIpv6WithoutBracketsWhenLenient() {
        assertThat(HostPort.parseLenient("fd00::1:0")).isEqualTo(new HostPort("fd00::1", 0));
    }
}
