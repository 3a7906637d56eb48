package io.stowage.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseLevelEncoder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that sites with free space accept new data, both at the newest feature level and after an upgrade from a
 * released level at various points of the scenario.
 */
@ParameterizedClass
@ValueSource(strings = {"fourth-node", "disk-of-size-zero", "reboot", "room-that-is-told", "wide-extent-dropped"})
class WriteAvailabilityTest {
    @Parameter
    private String site = "";

    @Test
    void shouldAcceptNewDataAtTheNewestLevel() throws IOException {
        run(FeatureLevel.NEWEST, -1);
    }

    @Test
    void shouldRefuseNewDataAtFeatureLevel2() {
        assertThatThrownBy(() -> run(FeatureLevel.V0_2, -1)).isInstanceOf(ScenarioException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.V0_1, FeatureLevel.V0_2})
    void shouldAcceptNewDataAfterAnUpgrade(final int level) throws IOException {
        final List<String> lines = lines();
        final int[] reservations = IntStream.range(0, lines.size())
                .filter(line -> lines.get(line).contains("reserveForAllocation"))
                .toArray();
        assertThat(reservations).hasSizeGreaterThan(1);

        run(level, reservations[0]);
        run(level, reservations[0] + 2);
        final int last = reservations[reservations.length - 1];
        run(level, lines.get(last - 2).contains("headroom") ? last - 2 : last);
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(Path.of("src", "test", "resources", "writes-go-on", site + ".jsonl"));
    }

    private void run(final int level, final int upgradeBefore) throws IOException {
        final List<String> lines = lines();
        try (EngineTarget target = new EngineTarget(Limits.small(), true, level)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            for (int line = 0; line < lines.size(); line++) {
                if (line == upgradeBefore) {
                    final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
                    final RaiseLevelEncoder raise = new RaiseLevelEncoder()
                            .wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder())
                            .level(FeatureLevel.NEWEST);
                    target.append(frame, MessageHeaderEncoder.ENCODED_LENGTH + raise.encodedLength());
                }
                runner.runLine(lines.get(line));
            }
        }
    }
}
