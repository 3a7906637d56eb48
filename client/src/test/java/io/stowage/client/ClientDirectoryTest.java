package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.faults.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientDirectoryTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client {\n  #connect = \"tls:old:1\"\n  connect = \"tls:a:1,b:2\"\n}\n",
                "\uFEFFclient.connect: \"tls:a:1,b:2\" # moved\r\n",
                "client.connect = \"tls:old:1\"\nclient.connect=\"tls:a:1,b:2\""
            })
    void shouldTakeTheChannelFromTheConfiguration(final String configuration) throws IOException {
        new Authority(directory).issue("client", "/CN=client/OU=agent", "DNS:client", 1);
        Files.writeString(directory.resolve("stowage.conf"), configuration);

        try (SessionContext session = new SessionContext().clientDirectory(directory)) {
            assertThat(session.channel()).isEqualTo("tls:a:1,b:2");
        }
    }

    @Test
    void shouldSayWhatADirectoryLacks() throws IOException {
        assertThatThrownBy(() -> new SessionContext().clientDirectory(directory))
                .hasMessageContainingAll("stowage.conf", "stowage init");

        Files.writeString(directory.resolve("stowage.conf"), "#connect = \"tls:a:1\"");

        assertThatThrownBy(() -> new SessionContext().clientDirectory(directory))
                .hasMessageContaining("has no line client.connect");
    }
}
