package io.stowage.system.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Restarts a member's process after it has exited, as the systemd unit does, and checks that its last line of output
 * names the cause. Thread-safe.
 */
public final class Supervisor {
    private static final long RESTART_DELAY_MS = 2000;

    private final String name;
    private final ProcessBuilder command;
    private final Path log;
    private final Timeline timeline;
    private final Set<ExitCause> injected = EnumSet.noneOf(ExitCause.class);
    private @Nullable Process process;
    /**
     * The number of faults that keep the member down. Initially 1, so that the first {@link #release} starts the
     * member.
     */
    private int holds = 1;

    private int exits;

    Supervisor(final String name, final ProcessBuilder command, final Path log, final Timeline timeline) {
        this.name = name;
        this.command = command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        this.log = log;
        this.timeline = timeline;
    }

    /** Sends SIGKILL, and keeps the member down until the returned action is run. */
    public synchronized Repair kill() {
        holds++;
        if (process != null) {
            if (process.isAlive()) {
                process.destroyForcibly().onExit().join();
                process = null;
                Shell.append(log, "--- killed\n");
            } else {
                checkExit(process);
            }
        }
        return this::release;
    }

    public synchronized Repair pause() {
        final Process paused = process;
        allow(ExitCause.STALL);
        signal(paused, "STOP");
        return () -> signal(paused, "CONT");
    }

    /**
     * Adds {@code cause} to the expected reasons for the member to exit, until {@link #forgetCauses} is called. While
     * any are expected, an exit message that names none of them is a violation.
     */
    public synchronized void allow(final ExitCause cause) {
        injected.add(cause);
    }

    public synchronized void forgetCauses() {
        injected.clear();
    }

    /** Returns how many times the member has exited without being killed. */
    public synchronized int exits() {
        return exits;
    }

    synchronized void release() {
        holds--;
        startIfDue();
    }

    private synchronized void startIfDue() {
        if (holds > 0 || process != null) {
            return;
        }
        Shell.append(log, "--- started at " + timeline.nowNs() / 1_000_000_000 + " s\n");
        try {
            final Process started = command.start();
            process = started;
            Thread.ofPlatform().daemon().name(name).start(() -> {
                checkExit(started.onExit().join());
                Timeline.sleep(RESTART_DELAY_MS);
                startIfDue();
            });
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private synchronized void checkExit(final Process exited) {
        if (!exited.equals(process)) {
            return;
        }
        process = null;
        exits++;
        final String lastLine = Shell.run("tail -n 1 \"$1\"", log);
        timeline.log(name + " exited with status " + exited.exitValue() + ": " + lastLine);
        if (exited.exitValue() == 0 || !ExitCause.isNamed(lastLine, injected)) {
            timeline.violation(name + " did not exit with an error that names the cause; injected: " + injected);
        }
    }

    private static void signal(final @Nullable Process target, final String signal) {
        if (target != null) {
            Shell.run("kill -$1 $2 || test ! -e /proc/$2", signal, target.pid());
        }
    }
}
