package io.stowage.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.log.LogEntry;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the engine keeps its old behaviour at older feature levels, so that replaying an older version's log
 * gives the state that version had.
 */
class FeatureLevelTest {
    private static final Path SCENARIOS = Path.of("..", "..", "docs", "scenarios");

    @ParameterizedTest
    @CsvSource({
        "fault-restart-with-open-versions.jsonl, thickPending 0, 536870912",
        "fault-tier-gone.jsonl, allocated 0, 269484032"
    })
    void shouldDecideAsVersion01AtItsLevel(final String file, final String expected, final long found)
            throws IOException {
        final List<String> lines = Files.readAllLines(SCENARIOS.resolve(file));
        try (EngineTarget target = new EngineTarget(Limits.small(), true, FeatureLevel.V0_1)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            for (final String line : lines.subList(0, lines.size() - 1)) {
                runner.runLine(line);
            }

            assertThatThrownBy(() -> runner.runLine(lines.getLast()))
                    .hasMessageContaining(expected + ", found " + found);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "too-few-sources.jsonl, '\"expected\":4'",
        "limit-zero.jsonl, '{\"allowed\":0}'",
        "renamed-node.jsonl, '\"result\":\"OK\"'",
        "removed-node.jsonl, CHUNK_REMOVED",
        "poor-node-needed.jsonl, '\"isolation\":\"NONE\"'"
    })
    void shouldRecoverAsVersion02AtItsLevel(final String file, final String firstDifference) throws IOException {
        final List<String> lines = Files.readAllLines(SCENARIOS.resolve(file));
        final String differing = lines.stream()
                .filter(line -> line.contains(firstDifference))
                .findFirst()
                .orElseThrow();
        try (EngineTarget target = new EngineTarget(Limits.small(), true, FeatureLevel.V0_2)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            for (final String line : lines.subList(0, lines.indexOf(differing))) {
                runner.runLine(line);
            }

            assertThatThrownBy(() -> runner.runLine(differing)).hasMessageContaining("found");
        }
    }

    /**
     * Replays logs recorded by the simulators of released versions. Those of 0.2 have many refusals for rebuild
     * headroom, those of 0.3 have moves, and later ones have spread reports, stop checks and tiers. Those of 0.8
     * add pool overrides and limits on copies. Each gzipped file holds the final state hash, followed by each entry's
     * position, time, session, length and frame.
     */
    @ParameterizedTest
    @CsvSource({
        "2, 19", "2, 34", "2, 44", "3, 1", "3, 2", "3, 3", "4, 1", "4, 2", "4, 3", "5, 1", "5, 2", "5, 3", "6, 1",
        "6, 2", "6, 3", "7, 1", "7, 2", "7, 3", "8, 1", "8, 2", "8, 4"
    })
    void shouldDecideAsAReleasedVersionAtItsLevel(final int level, final int seed) throws IOException {
        // given
        final String version = FeatureLevel.releaseText(FeatureLevel.release(level));
        final Path file = Path.of("src", "test", "resources", "released", version, "seed-" + seed + ".log.gz");
        try (DataInputStream log = new DataInputStream(new GZIPInputStream(Files.newInputStream(file)));
                Engine engine = new Engine(Limits.small(), level)) {
            final long expected = log.readLong();
            final DataInputStream entries = new DataInputStream(new ByteArrayInputStream(log.readAllBytes()));

            // when
            while (entries.available() > 0) {
                final long position = entries.readLong();
                final long timestampMs = entries.readLong();
                final long sessionId = entries.readLong();
                final byte[] frame = entries.readNBytes(entries.readInt());
                new LogEntry(position, timestampMs, sessionId, new UnsafeBuffer(frame)).applyTo(engine, ReplySink.NONE);
            }

            // then
            engine.verify();
            assertThat(engine.stateHash()).isEqualTo(expected);
        }
    }
}
