package io.stowage.common.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.SchemaIr;
import io.stowage.scenario.log.LogEntry;
import io.stowage.server.host.HostEntryFrames;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import uk.co.real_logic.sbe.json.JsonPrinter;

class EntryJsonTest {
    private static final Path SCENARIOS = Path.of("..", "..", "docs", "scenarios");

    private final CommandSchema schema = new CommandSchema();

    @Test
    void shouldMatchSbeJsonPrinterOutputOnOneLine() throws IOException {
        final JsonPrinter printer = new JsonPrinter(SchemaIr.read());
        try (Stream<Path> files = Files.list(SCENARIOS)) {
            for (final Path file : files.toList()) {
                for (final LogEntry entry : logOf(Files.newBufferedReader(file))) {
                    final StringBuilder expected = new StringBuilder();
                    printer.print(expected, entry.frame(), 0);

                    assertThat(schema.fields(entry.frame(), 0))
                            .isEqualTo(expected.toString().replaceAll("\\s*\\R\\s*", " "));
                }
            }
        }
    }

    @Test
    void shouldPreserveNonAsciiNames() throws IOException {
        final List<LogEntry> log = logOf(
                new StringReader(
                        "{\"command\":\"registerNode\",\"name\":\"Zürich-北\",\"dataIp\":\"10.0.0.1\",\"zone\":\"z\",\"rack\":\"r\"}"));

        assertThat(schema.fields(log.getLast().frame(), 0)).contains("\"name\": \"Zürich-北\"");
    }

    @Test
    void shouldNotReadAFieldThatIsNewerThanTheFrame() {
        final HostEntryFrames frames = new HostEntryFrames();
        // The longer frame leaves its limits behind the older one.
        frames.raiseLevel(6, 6, new LoggedLimits(Limits.small(), 4_096, false));
        frames.raiseLevel(5, 5);

        assertThat(schema.fields(frames.buffer(), 0)).contains("\"level\": 5", "\"nodes\": 0,");
    }

    private static List<LogEntry> logOf(final Reader scenario) throws IOException {
        try (EngineTarget target = new EngineTarget(Limits.small(), false);
                scenario) {
            new ScenarioRunner(target).run(scenario, Writer.nullWriter());
            return List.copyOf(target.log().entries());
        }
    }
}
