package io.stowage.tools.cli;

import io.stowage.server.lifecycle.QueuedOutput;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Puts a {@link QueuedOutput} before standard error, standard output and the log file of a command that serves. */
public final class ProcessOutput {
    private static final List<QueuedOutput> OUTPUTS = new CopyOnWriteArrayList<>();

    private ProcessOutput() {}

    /** Replaces the standard streams, before any library keeps a reference to them. They block until {@link #start}. */
    public static void install() {
        System.setErr(add(System.err));
        System.setOut(add(System.out));
    }

    /** Makes all output non-blocking, unless the command runs inside another program. */
    public static void start() {
        if (!OUTPUTS.isEmpty()) {
            OUTPUTS.forEach(QueuedOutput::start);

            Runtime.getRuntime().addShutdownHook(new Thread(ProcessOutput::drain, "stowage-log-drain"));
        }
    }

    /** Waits a bounded time for queued output to be written. */
    public static void drain() {
        try {
            for (final QueuedOutput output : OUTPUTS) {
                output.drain();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static PrintStream blockingError() {
        return OUTPUTS.isEmpty() ? System.err : OUTPUTS.getFirst().target();
    }

    static PrintStream queued(final PrintStream file) {
        return OUTPUTS.isEmpty() ? file : add(file);
    }

    private static PrintStream add(final PrintStream target) {
        OUTPUTS.add(new QueuedOutput(target));
        return new PrintStream(OUTPUTS.getLast(), true, target.charset());
    }
}
