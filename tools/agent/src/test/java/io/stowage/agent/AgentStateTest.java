package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentStateTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldLoadTheSavedState() {
        final AgentState state = new AgentState(
                "10.0.0.7",
                List.of(
                        new ChunkSite(10201, Path.of("/data/a \"b\""), 1L << 40, 17, "/data"),
                        new ChunkSite(10202, Path.of("/data/b"), 0)),
                1_800_000_000_000L,
                List.of(10203),
                "n7");

        state.save(directory);
        state.save(directory);

        assertThat(AgentState.load(directory)).isEqualTo(state);
    }

    @Test
    void shouldReadWhatVersion02Wrote() throws IOException {
        Files.writeString(directory.resolve("agent.json"), """
                {"dataIp":"10.0.0.7","chunks":[{"port":10201,"directory":"/data/a","capacityBytes":5}],"incarnation":9}
                """);

        assertThat(AgentState.load(directory))
                .isEqualTo(new AgentState("10.0.0.7", List.of(new ChunkSite(10201, Path.of("/data/a"), 5)), 9));
    }

    @Test
    void shouldStartEmptyWithoutAFile() {
        assertThat(AgentState.load(directory)).isEqualTo(new AgentState("", List.of(), 0));
    }

    @Test
    void shouldSayWhatToDoWithADamagedFile() throws IOException {
        Files.writeString(directory.resolve("agent.json"), "{\"dataIp\":\"10.0.0.7\"");

        assertThatThrownBy(() -> AgentState.load(directory))
                .isInstanceOf(AgentException.class)
                .hasMessageStartingWith(directory.resolve("agent.json") + " cannot be read (")
                .hasMessageEndingWith("); repair it, or remove it to register this node's chunks again");
    }

    @Test
    void shouldRefuseAnOversizedFile() throws IOException {
        Files.writeString(directory.resolve("agent.json"), "[".repeat(2 << 20));

        assertThatThrownBy(() -> AgentState.load(directory))
                .isInstanceOf(AgentException.class)
                .hasMessageContaining("it exceeds the limit of 1 MiB");
    }
}
