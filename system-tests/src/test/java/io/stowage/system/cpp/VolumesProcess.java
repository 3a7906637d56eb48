package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A process of the C++ example volume service. */
final class VolumesProcess implements AutoCloseable {
    private static final long LIMIT_SECONDS = 180;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A segment in the service's table. */
    record Row(long extent, String volume, int chunk, long bytes) {}

    private final Path table;
    private final Path output;
    private final Process process;

    VolumesProcess(final Subprocess command, final Path table, final Path logs) throws IOException {
        this.table = table;
        output = Files.createTempFile(logs, "volumes", ".log");
        process = command.outputTo(output).start();
    }

    static List<Row> rowsOf(final Path table) {
        return text(table)
                .lines()
                .filter(line -> Character.isDigit(line.charAt(0)))
                .map(line -> line.split(" ", -1))
                .map(words -> new Row(
                        Long.parseLong(words[0]), words[1], Integer.parseInt(words[2]), Long.parseLong(words[3])))
                .toList();
    }

    static void await(final BooleanSupplier condition, final Supplier<String> failureMessage) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).as(failureMessage).isNegative();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    void send(final String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        process.getOutputStream().flush();
    }

    /** Sends a command, waits until the output after it contains the answer, and returns that output. */
    String sendAndAwait(final String line, final String answer) throws IOException {
        final int offset = output().length();
        send(line);
        return awaitOutputFrom(offset, answer);
    }

    void awaitOutput(final String words) {
        awaitOutputFrom(0, words);
    }

    private String awaitOutputFrom(final int offset, final String words) {
        await(() -> output().substring(offset).contains(words) || !process.isAlive(), this::output);
        assertThat(output().substring(offset)).as(this::output).contains(words);
        return output().substring(offset);
    }

    String output() {
        return text(output);
    }

    List<Row> table() {
        return rowsOf(table);
    }

    Map<Integer, Long> bytesByChunk() {
        return table().stream().collect(Collectors.toMap(Row::chunk, Row::bytes, Long::sum));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
