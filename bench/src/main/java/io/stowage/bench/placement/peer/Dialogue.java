package io.stowage.bench.placement.peer;

import io.stowage.bench.harness.BenchException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A program that stays, and answers each line with a line of JSON. It ends with its input, so it does not outlive this process. */
public final class Dialogue implements AutoCloseable {
    /** Becomes the program, in a network of its own where the system allows one: Ozone cannot be kept to loopback otherwise. */
    private static final String OFF_THE_NETWORK = """
            if unshare -rn ip link set lo up 2>/dev/null; then
              exec unshare -rn sh -c 'ip link set lo up && exec "$@"' sh "$@"
            fi
            exec "$@"
            """;

    private final Path errors;
    private final Process process;
    private final PrintWriter questions;
    private final BufferedReader answers;

    Dialogue(final List<String> command, final Path errors) {
        this.errors = errors;
        final List<String> all = new ArrayList<>(List.of("sh", "-c", OFF_THE_NETWORK, "sh"));
        all.addAll(command);
        try {
            process = new ProcessBuilder(all).redirectError(errors.toFile()).start();
        } catch (final IOException e) {
            throw new BenchException("its process cannot be started: " + e.getMessage(), e);
        }
        questions = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * Waits for the answer to a line.
     *
     * @throws BenchException if the program has ended, or takes longer.
     */
    public <T> T ask(final String question, final Class<T> type, final long seconds) {
        // Reading a pipe knows no timeout, but ends with the process.
        final Future<?> watchdog = CompletableFuture.runAsync(
                process::destroyForcibly, CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS));
        try {
            questions.println(question);
            final String answer = answers.readLine();
            if (answer != null) {
                return JavaProgram.figures(answer, type);
            }
        } catch (final IOException e) {
            throw new BenchException("its answer cannot be read: " + e.getMessage(), e);
        } finally {
            watchdog.cancel(false);
        }
        throw new BenchException(
                watchdog.isCancelled()
                        ? "it ended with status " + process.onExit().join().exitValue() + ": " + Child.last(errors)
                        : "it did not answer within " + seconds + " seconds");
    }

    /** Nothing of what it has is worth keeping. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
