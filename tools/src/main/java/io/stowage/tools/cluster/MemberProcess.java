package io.stowage.tools.cluster;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A cluster member running in a child JVM with this JVM's options. Its output goes to a log file in its data directory.
 */
final class MemberProcess implements AutoCloseable {
    private static final String MAIN_CLASS = "io.stowage.tools.Stowage";

    /** The name of the member's log file in its data directory. */
    static final String LOG = "member.log";

    private static final long STOP_LIMIT_SECONDS = 30;

    /**
     * A member that exits within this time probably has a fault that a restart will not fix, so its restarts back off.
     */
    private static final long EARLY_NS = TimeUnit.SECONDS.toNanos(60);

    private static final long RESTART_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_DOUBLINGS = 5;

    /** How much of the end of the log file is searched for the last error. */
    private static final int LAST_BYTES = 16 << 10;

    private static final String ERROR = "stowage: ";

    private final int member;
    private final Process process;
    private final Path log;
    private final int earlyExits;
    private final long startedNs = System.nanoTime();
    private final long logStart;
    private boolean isExitRecorded;
    private long exitNs;

    private MemberProcess(
            final int member, final Process process, final Path log, final long logStart, final int earlyExits) {
        this.member = member;
        this.process = process;
        this.log = log;
        this.logStart = logStart;
        this.earlyExits = earlyExits;
    }

    static MemberProcess start(final int member, final Path directory, final Map<String, String> overrides) {
        return start(member, directory, overrides, 0);
    }

    /** Starts a new process for the same member, and returns it. */
    MemberProcess restart(final Path directory, final Map<String, String> overrides) {
        return start(member, directory, overrides, exitedEarly() ? earlyExits + 1 : 0);
    }

    /** Records that the process has exited, which starts the restart delay. Returns true only on the first call. */
    boolean recordExit() {
        final boolean isFirst = !isExitRecorded;
        if (isFirst) {
            isExitRecorded = true;
            exitNs = System.nanoTime();
        }
        return isFirst;
    }

    /**
     * Returns whether the process has exited and its restart delay has passed. The delay is one second, and doubles up
     * to 32 seconds while the process keeps exiting within a minute of its start.
     */
    boolean isRestartDue() {
        final long delayNs = RESTART_DELAY_NS << (exitedEarly() ? Math.min(earlyExits, MAX_DOUBLINGS) : 0);
        return isExitRecorded && System.nanoTime() - exitNs >= delayNs;
    }

    private boolean exitedEarly() {
        return exitNs - startedNs < EARLY_NS;
    }

    /** Returns the last error that this process logged, or an empty string. */
    String lastError() {
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ)) {
            final ByteBuffer end = ByteBuffer.allocate(LAST_BYTES);
            file.read(end, Math.max(logStart, file.size() - LAST_BYTES));
            return new String(end.array(), 0, end.position(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(ERROR))
                    .reduce((_, last) -> last)
                    .map(line -> line.substring(ERROR.length()))
                    .orElse("");
        } catch (final IOException e) {
            return "";
        }
    }

    private static MemberProcess start(
            final int member, final Path directory, final Map<String, String> overrides, final int earlyExits) {
        final List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current()
                .info()
                .command()
                .orElseGet(() ->
                        Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        command.addAll(List.of("serve", "--trial", "--dir", directory.toString()));
        overrides.forEach((key, value) -> command.addAll(List.of("-D", key + '=' + value)));
        final Path log = directory.resolve(LOG);
        try {
            final long logStart = Files.exists(log) ? Files.size(log) : 0;
            return new MemberProcess(
                    member,
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                            .start(),
                    log,
                    logStart,
                    earlyExits);
        } catch (final IOException e) {
            throw new ToolException("member " + member + " cannot be started: " + FileErrors.describe(e), e);
        }
    }

    int member() {
        return member;
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    int exitStatus() {
        return process.exitValue();
    }

    /** Sends SIGTERM without waiting for the process to exit. */
    void terminate() {
        process.toHandle().destroy();
    }

    /** Stops the process gracefully, and kills it if it does not exit in time. */
    @Override
    public void close() {
        terminate();
        try {
            if (!process.waitFor(STOP_LIMIT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (final InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
