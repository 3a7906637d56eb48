package io.stowage.tools.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.agent.SpaceStatements;
import io.stowage.agent.SpaceStatements.Group;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceSettingsTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldReadGroupsAsTheyAreTyped() throws IOException {
        final SpaceStatements read = read("""
                agent.shared-space = ["/a/ + /b = 4 TiB", "/c++/x=1/d+/e"]
                agent.separate-space = "/f,/g/"
                """);

        assertThat(read.shared())
                .containsExactly(
                        new Group(List.of(Path.of("/a"), Path.of("/b")), OptionalLong.of(4L << 40)),
                        new Group(List.of(Path.of("/c++/x=1/d"), Path.of("/e")), OptionalLong.empty()));
        assertThat(read.separate()).containsExactly(Path.of("/f"), Path.of("/g"));
    }

    @Test
    void shouldReadAVariable() {
        final Settings settings =
                Settings.load(null, Map.of(), Map.of("STOWAGE_AGENT_SHARED_SPACE", "/a+/b,/c=1GiB"), Map.of());

        assertThat(SpaceSettings.read(settings).shared())
                .extracting(Group::sizeBytes)
                .containsExactly(OptionalLong.empty(), OptionalLong.of(1L << 30));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"a+/b|not an absolute path", "/a, /b|with +", "/a=500|write a unit", "/a=big|not a usable size"})
    void shouldNameTheMistake(final String group, final String message) {
        assertThatThrownBy(() -> read("agent.shared-space = [\"" + group + "\"]"))
                .isInstanceOf(ToolException.class)
                .hasMessageContainingAll("agent.shared-space", message);
    }

    private SpaceStatements read(final String text) throws IOException {
        return SpaceSettings.read(Settings.ofFile(Files.writeString(directory.resolve("stowage.conf"), text)));
    }
}
