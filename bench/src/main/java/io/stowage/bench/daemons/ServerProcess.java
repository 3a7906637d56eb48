package io.stowage.bench.daemons;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.ForkArguments;
import io.stowage.server.MediaContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** The server's process, which can be looked at and killed. Single-threaded. */
final class ServerProcess implements AutoCloseable {
    private static final long CLOSE_SECONDS = 30;
    private static final int TICKS_A_SECOND = 100;
    private static final int USER_TICKS = 11;

    private final Path directory;
    private final Process process;
    private final OutputStream questions;
    private final BufferedReader answers;
    private final int datagramPort;
    private final int port;

    /**
     * Starts it.
     *
     * @param directory of its data, the program's first argument.
     * @param program   to run, which tells its ports first.
     */
    ServerProcess(final Path directory, final Class<?> program, final List<String> more) {
        this.directory = directory;
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ForkArguments.taken());
        command.addAll(List.of(
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                directory.toString()));
        command.addAll(more);
        try {
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(directory
                            .resolveSibling(directory.getFileName() + ".log")
                            .toFile()))
                    .start();
        } catch (final IOException e) {
            throw new BenchException("the server's process cannot be started: " + e.getMessage(), e);
        }
        questions = process.getOutputStream();
        answers = process.inputReader(StandardCharsets.UTF_8);
        datagramPort = Math.toIntExact(answer());
        port = Math.toIntExact(answer());
    }

    int port() {
        return port;
    }

    int datagramPort() {
        return datagramPort;
    }

    long logPosition() {
        try {
            questions.write('\n');
            questions.flush();
        } catch (final IOException broken) {
            throw ended();
        }
        return answer();
    }

    /** Of all its threads, in user and kernel mode. */
    double processorSeconds() {
        final String stat = read("stat");
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[USER_TICKS + 1])) / (double) TICKS_A_SECOND;
    }

    long memoryBytes() {
        return read("status")
                .lines()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .findFirst()
                .orElseThrow();
    }

    long descriptors() {
        try (Stream<Path> open = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            return open.count();
        } catch (final IOException e) {
            throw new BenchException("the server's descriptors cannot be counted: " + e.getMessage(), e);
        }
    }

    void kill() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void close() {
        try {
            questions.close();
            if (!process.waitFor(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                kill();
            }
        } catch (final IOException gone) {
            kill();
        } catch (final InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
        } finally {
            IoUtil.delete(
                    Path.of(MediaContext.defaultAeronDirectoryName(directory)).toFile(), true);
        }
    }

    private long answer() {
        try {
            final String line = answers.readLine();
            if (line != null) {
                return Long.parseLong(line);
            }
        } catch (final IOException broken) {
            // The same as the end of its output: it is gone.
        }
        throw ended();
    }

    private BenchException ended() {
        // Its log goes with the benchmark's folder.
        try (Stream<String> said = Files.lines(directory.resolveSibling(directory.getFileName() + ".log"))) {
            final List<String> lines =
                    said.filter(line -> !line.startsWith("\t")).toList();
            return new BenchException("the server has ended: "
                    + String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size())));
        } catch (final IOException e) {
            return new BenchException("the server has ended, and its log cannot be read: " + e.getMessage(), e);
        }
    }

    private String read(final String what) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), what));
        } catch (final IOException e) {
            throw new BenchException("the server's process cannot be looked at: " + e.getMessage(), e);
        }
    }
}
