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
final class ScenarioPromise implements Promise {
    private static final List<Path> PRESENT = List.of(
            Path.of("..", "docs", "scenarios"),
            Path.of("..", "engine", "scenario", "src", "test", "resources", "scenarios"));
    private static final String FOLDER = "scenarios";
    private static final String LINES = "scenario-lines.txt";
    private static final JsonMapper JSON = new JsonMapper();

    private final List<Breach> breaches = new ArrayList<>();

    @Override
    public void write(final Path folder) throws IOException {
        final Path scenarios = Files.createDirectory(folder.resolve(FOLDER));
        for (final Path present : PRESENT) {
            for (final Path file : files(present)) {
                Files.copy(file, scenarios.resolve(file.getFileName().toString()));
            }
        }
        Files.write(
                folder.resolve(LINES),
                run(scenarios, new Corrections(java.util.Map.of())).lines());
    }

    @Override
    public List<Breach> breaches(final Path folder, final Corrections corrections) throws IOException {
        breaches.clear();
        final Facts present = run(folder.resolve(FOLDER), corrections);
        final boolean areAllRepliesKnown = breaches.isEmpty();
        Facts.parse(Files.readAllLines(folder.resolve(LINES))).missingIn(present).stream()
                .filter(breach -> areAllRepliesKnown || breach.what().startsWith("command "))
                .forEach(breaches::add);
        return List.copyOf(breaches);
    }

    private Facts run(final Path scenarios, final Corrections corrections) throws IOException {
        final Facts facts = new Facts();
        ScenarioRunner.fieldsByCommand()
                .forEach((command, fields) ->
                        fields.forEach(field -> facts.add("command " + command + ", field " + field)));
        for (final Path file : files(scenarios)) {
            run(file, corrections, facts);
        }
        return facts;
    }

    private void run(final Path file, final Corrections corrections, final Facts facts) throws IOException {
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
            breaches.add(new Breach(name, "no longer runs as it did: " + broken.getMessage()));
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

    private static List<Path> files(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
    }
}
