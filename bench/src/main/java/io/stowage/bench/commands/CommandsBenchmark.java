package io.stowage.bench.commands;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Child;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Numbers;
import io.stowage.codecs.wire.FileErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Times CLI commands against a server started with {@code stowage up}. The baseline is {@code java -version}. */
public final class CommandsBenchmark {
    /** The time allowed for the launcher to build its class cache after the first command. */
    private static final long WARM_UP_SECONDS = 30;

    private static final long BUILD_SECONDS = 1_200;

    private static final String UP = "Allocate from another shell";

    private CommandsBenchmark() {}

    /**
     * Starts a server with {@code launcher}, runs each CLI command {@code runs} times, and returns the median seconds
     * by command name.
     */
    public static Map<String, Double> run(final Path launcher, final int runs) {
        if (!Files.isExecutable(launcher)) {
            throw new BenchException("there is no launcher " + launcher + "; run this in a checkout, or name it");
        }
        final String program = launcher.toAbsolutePath().toString();
        // Starting a benchmark builds only the benchmarks. The timed commands skip the check for changed sources.
        Child.run(BUILD_SECONDS, List.of(program, "--version"));
        try (RunDirectory directory = new RunDirectory(null)) {
            final String data = directory.path().toString();
            final Process server =
                    start(program, "up", "--no-view", "--dir", data, "-D", "server.endpoint=localhost:0");
            try {
                awaitChunks(server);
                final Map<String, List<String>> commands = new LinkedHashMap<>();
                commands.put(
                        "java -version",
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-version"));
                commands.put("status", List.of(program, "status", "--dir", data));
                commands.put("chunk list", List.of(program, "chunk", "list", "--dir", data));
                commands.put("alloc", List.of(program, "alloc", "--replicas", "1", "--thick", "--dir", data));
                commands.put("health", List.of(program, "health", "--dir", data));
                commands.put("journal verify", List.of(program, "journal", "verify", data));
                commands.put("--version", List.of(program, "--version"));
                return medians(commands, runs);
            } finally {
                server.destroy();
                server.waitFor();
            }
        } catch (final IOException e) {
            throw new BenchException("a command cannot be run: " + FileErrors.describe(e), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    private static void awaitChunks(final Process server) throws IOException {
        final BufferedReader lines = server.inputReader(StandardCharsets.UTF_8);
        String last = "it printed nothing";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(UP)) {
                return;
            }
            if (!line.isBlank()) {
                last = line;
            }
        }
        throw new BenchException("the server has exited: " + last);
    }

    /** Runs the commands in turn, {@code runs} times after a warm-up, and returns the median seconds by name. */
    public static Map<String, Double> medians(final Map<String, List<String>> commands, final int runs)
            throws IOException, InterruptedException {
        final Map<String, List<Double>> seconds = new LinkedHashMap<>();
        for (final Map.Entry<String, List<String>> command : commands.entrySet()) {
            seconds.put(command.getKey(), new ArrayList<>());
            time(command.getValue());
        }
        TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
        for (int run = 0; run < runs; run++) {
            for (final Map.Entry<String, List<String>> command : commands.entrySet()) {
                seconds.getOrDefault(command.getKey(), new ArrayList<>()).add(time(command.getValue()));
            }
        }
        final Map<String, Double> medians = new LinkedHashMap<>();
        seconds.forEach((name, all) -> medians.put(name, Numbers.median(all, Double::doubleValue)));
        return medians;
    }

    private static double time(final List<String> command) throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        final Process process = start(command.toArray(String[]::new));
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new BenchException(String.join(" ", command) + " failed: " + output.strip());
        }
        return (System.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1);
    }

    private static Process start(final String... command) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(Arrays.asList(command)).redirectErrorStream(true);
        builder.environment().put("STOWAGE_BUILD", "off");
        return builder.start();
    }
}
