package io.stowage.bench.harness;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.driver.MediaContext;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * A server or cluster member in a child JVM. The child replies to each input line with its log position, and exits at
 * the end of its input, so it does not outlive the benchmark. Only {@link #abandon} may be called from another thread.
 */
public final class ServerProcess implements AutoCloseable {
    private static final long CLOSE_SECONDS = 30;

    private final Path directory;
    private final Path log;
    private final Process process;

    /**
     * Starts a main class that calls {@link #serve}.
     *
     * @param directory the server's data directory. Its output is appended to a log file next to it.
     */
    public ServerProcess(
            final Path directory, final List<String> jvmOptions, final Class<?> main, final String... arguments) {
        this.directory = directory;
        log = directory.resolveSibling(directory.getFileName() + ".log");
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ForkArguments.inherited());
        command.add("-XX:+UseSerialGC");
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        try {
            Files.createDirectories(log.toAbsolutePath().getParent());
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (final IOException e) {
            throw new BenchException("cannot start a server process: " + e, e);
        }
    }

    /**
     * Runs in the child JVM: launches the server, and prints its {@code position} for each line of standard input.
     * Closes the server when the input ends.
     */
    public static <T extends AutoCloseable> void serve(final Supplier<T> launch, final ToLongFunction<T> position) {
        final PrintStream replies = System.out;
        // Library output must not be mistaken for a reply.
        System.setOut(System.err);
        final T server = launch.get();
        try {
            while (IO.readln() != null) {
                replies.println(position.applyAsLong(server));
                replies.flush();
            }
        } finally {
            CloseHelper.close(server);
        }
    }

    /**
     * Requests the server's log position in bytes, which blocks until the server has started. Throws if the process has
     * exited.
     */
    public long logPosition() {
        try {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            final String reply = process.inputReader(StandardCharsets.UTF_8).readLine();
            if (reply != null) {
                return Long.parseLong(reply);
            }
        } catch (final IOException brokenPipe) {
            // Like the end of the output, this means that the process has exited.
        }
        throw exited();
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Returns the CPU time of all threads, in user and kernel mode. */
    public double cpuSeconds() {
        requireRunning();
        return Processes.cpuSeconds(process);
    }

    /** Returns the resident set size. */
    public long memoryBytes() {
        requireRunning();
        return Processes.residentBytes(process);
    }

    public long proportionalBytes() {
        return Processes.proportionalBytes(process);
    }

    /** Returns the number of open file descriptors. */
    public long descriptors() {
        try (Stream<Path> open = Files.list(Path.of("/proc/" + process.pid(), "fd"))) {
            return open.count();
        } catch (final IOException e) {
            throw new BenchException("cannot count the server's file descriptors: " + FileErrors.describe(e), e);
        }
    }

    /** Throws if the process has exited. */
    public void requireRunning() {
        if (!process.isAlive()) {
            throw exited();
        }
    }

    /** Sends SIGKILL, and waits for the exit. */
    public void kill() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }

    /** Kills the process, and deletes its media driver's files, which occupy shared memory. */
    public void abandon() {
        kill();
        IoUtil.delete(Path.of(MediaContext.defaultAeronDirectoryName(directory)).toFile(), true);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(process.getOutputStream());
        process.onExit()
                .completeOnTimeout(process, CLOSE_SECONDS, TimeUnit.SECONDS)
                .join();
        abandon();
    }

    /**
     * Returns the exception for an unexpected exit of the process. It quotes the end of the log, because the file may
     * be deleted with the run's directory.
     */
    private BenchException exited() {
        try (Stream<String> all = Files.lines(log)) {
            final List<String> lines =
                    all.filter(line -> !line.startsWith("\t")).toList();
            return new BenchException("a server process has exited; " + log + " ends with: "
                    + String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size())));
        } catch (final IOException e) {
            return new BenchException(
                    "a server process has exited, and its log cannot be read: " + FileErrors.describe(e), e);
        }
    }
}
