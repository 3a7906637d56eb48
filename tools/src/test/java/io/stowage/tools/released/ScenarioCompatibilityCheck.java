package io.stowage.tools.released;

import io.stowage.engine.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioException;
import io.stowage.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks the compatibility of the scenario format. A release's commands and reply fields must still exist, and its
 * scenarios must still pass and produce the same number of log entries.
 */
final class ScenarioCompatibilityCheck implements CompatibilityCheck {
    private static final List<Path> CURRENT_SCENARIOS = List.of(
            Path.of("..", "docs", "scenarios"),
            Path.of("..", "engine", "scenario", "src", "test", "resources", "scenarios"));
    private static final String SUBDIRECTORY = "scenarios";
    private static final String LINES = "scenario-lines.txt";
    private static final JsonMapper JSON = new JsonMapper();

    private final List<BreakingChange> changes = new ArrayList<>();

    @Override
    public void write(final Path directory) throws IOException {
        final Path scenarios = Files.createDirectory(directory.resolve(SUBDIRECTORY));
        for (final Path current : CURRENT_SCENARIOS) {
            for (final Path file : files(current)) {
                Files.copy(file, scenarios.resolve(file.getFileName().toString()));
            }
        }
        Files.write(
                directory.resolve(LINES),
                run(scenarios, new Corrections(java.util.Map.of())).lines());
    }

    @Override
    public List<BreakingChange> breakingChanges(final Path directory, final Corrections corrections)
            throws IOException {
        changes.clear();
        final InterfaceFacts current = run(directory.resolve(SUBDIRECTORY), corrections);
        final boolean areAllRepliesKnown = changes.isEmpty();
        InterfaceFacts.parse(Files.readAllLines(directory.resolve(LINES))).missingIn(current).stream()
                .filter(change -> areAllRepliesKnown || change.element().startsWith("command "))
                .forEach(changes::add);
        return List.copyOf(changes);
    }

    private InterfaceFacts run(final Path scenarios, final Corrections corrections) throws IOException {
        final InterfaceFacts facts = new InterfaceFacts();
        ScenarioRunner.fieldsByCommand()
                .forEach((command, fields) ->
                        fields.forEach(field -> facts.add("command " + command + ", field " + field)));
        for (final Path file : files(scenarios)) {
            run(file, corrections, facts);
        }
        return facts;
    }

    private void run(final Path file, final Corrections corrections, final InterfaceFacts facts) throws IOException {
        final String name = "scenario " + file.getFileName();
        try (EngineTarget target = new EngineTarget(Limits.small(), false)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            String command = "";
            for (final String line : Files.readAllLines(file)) {
                final JsonNode parsed = JSON.readTree(line);
                if (parsed.has("command")) {
                    command = parsed.get("command").stringValue();
                    JsonShape.add(facts, "reply to " + command, JSON.readTree(runner.runLine(line)));
                } else if (parsed.has("expect")) {
                    expect(
                            runner,
                            Expectations.without(corrections, command, parsed).toString(),
                            corrections.covers(name));
                } else {
                    runner.runLine(line);
                }
            }
            facts.add(name, "has " + target.log().entries().size() + " entries");
        } catch (final ScenarioException broken) {
            changes.add(new BreakingChange(name, "no longer runs as it did: " + broken.getMessage()));
        }
    }

    /**
     * Runs an {@code expect} line, and ignores a failure if the scenario is listed as corrected. A corrected result
     * changes later results too, but the scenario must continue so that the fields of its replies are checked.
     */
    private static void expect(final ScenarioRunner runner, final String line, final boolean isCorrected) {
        try {
            runner.runLine(line);
        } catch (final ScenarioException broken) {
            if (!isCorrected) {
                throw broken;
            }
        }
    }

    private static List<Path> files(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
    }
}
