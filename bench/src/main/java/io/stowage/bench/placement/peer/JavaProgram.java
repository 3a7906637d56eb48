package io.stowage.bench.placement.peer;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Child;
import io.stowage.bench.harness.ForkArguments;
import io.stowage.bench.placement.cluster.ClusterFiles;
import io.stowage.bench.placement.figure.Timing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Launches a Java program that measures a policy and prints JSON. Stowage and the peers get the same JDK, heap size and
 * collector.
 *
 * @param options additional JVM options.
 * @param main the main class and leading arguments.
 */
public record JavaProgram(String classPath, List<String> options, List<String> main) {
    private static final long SECONDS = 600;
    private static final List<String> HEAP = List.of("-XX:+UseG1GC", "-Xms2g", "-Xmx2g");
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    /** Makes defensive copies. */
    public JavaProgram {
        options = List.copyOf(options);
        main = List.copyOf(main);
    }

    /**
     * Returns the placement policy {@code name}. Timing it launches this record's main class in a child JVM, with
     * {@code more} before the standard arguments.
     */
    public TimedPolicy policy(final String name, final String... more) {
        return new TimedPolicy() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Timing time(
                    final ClusterFiles files, final int fullPercent, final int decisions, final int batches) {
                final List<String> arguments = new ArrayList<>(List.of(more));
                arguments.addAll(List.of("--cluster", files.table().toString(), "--peer", name));
                arguments.addAll(List.of("--full", String.valueOf(fullPercent)));
                arguments.addAll(
                        List.of("--decisions", String.valueOf(decisions), "--batches", String.valueOf(batches)));
                return run(Timing.class, arguments);
            }
        };
    }

    /**
     * Launches the main class in a child JVM that answers requests line by line.
     *
     * @param errors the file for its standard error.
     */
    public PeerProcess start(final List<String> arguments, final Path errors) {
        return new PeerProcess(command(arguments), errors);
    }

    /** Runs the main class to completion in a child JVM, and returns its output. */
    public String run(final List<String> arguments) {
        return Child.run(SECONDS, command(arguments));
    }

    /** Runs the main class to completion in a child JVM, and parses its JSON output as {@code type}. */
    <T> T run(final Class<T> type, final List<String> arguments) {
        return figures(run(arguments), type);
    }

    private List<String> command(final List<String> arguments) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ForkArguments.inherited());
        command.addAll(HEAP);
        command.addAll(options);
        command.addAll(List.of("-cp", classPath));
        command.addAll(main);
        command.addAll(arguments);
        return command;
    }

    static <T> T figures(final String printed, final Class<T> type) {
        try {
            return MAPPER.readValue(printed, type);
        } catch (final JacksonException e) {
            throw new BenchException("the program did not print valid JSON results: " + printed, e);
        }
    }
}
