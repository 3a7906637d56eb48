package io.stowage.tools.cli;

import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin with the output options: text or JSON, and printed once or refreshed periodically. */
public final class OutputOptions {
    private static final double WATCH_MIN_SECONDS = 0.1;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print JSON, with exact bytes and times in milliseconds since 1970.")
    private boolean json;

    @Option(
            names = {"-w", "--watch"},
            arity = "0..1",
            fallbackValue = "2",
            paramLabel = "SECONDS",
            description = "Refresh every 2 seconds, or at the given interval, until interrupted.")
    private double watchSeconds;

    @Option(names = "--wide", description = "Show all columns, even on a narrow terminal.")
    private boolean wide;

    public OutputOptions() {}

    /** Sets a default refresh interval for text output on a terminal. An explicit {@code --watch} takes precedence. */
    public void watchByDefault(final double seconds) {
        if (watchSeconds == 0 && !json && Invocation.of(spec).terminal().isScreen()) {
            watchSeconds = seconds;
        }
    }

    /**
     * Prints a page once, or repeatedly with {@code --watch}.
     *
     * @param between called frequently between refreshes, to keep the session alive.
     */
    public void show(final Supplier<Page> page, final Runnable between) {
        if (watchSeconds != 0 && watchSeconds < WATCH_MIN_SECONDS) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--watch takes at least " + WATCH_MIN_SECONDS + " seconds, not " + watchSeconds);
        }
        do {
            showOnce(page.get());
        } while (watchSeconds > 0 && pause(between));
    }

    /** Prints one page as text or JSON. With {@code --watch} on a terminal, it first clears the screen. */
    public void showOnce(final Page page) {
        final Terminal terminal = Invocation.of(spec).terminal();
        final OutputStyle style =
                json ? OutputStyle.PLAIN : wide ? terminal.style().wide() : terminal.style();
        if (watchSeconds > 0) {
            terminal.clear();
        }
        terminal.line(json ? watchSeconds > 0 ? Json.line(page.json()) : Json.page(page.json()) : page.text(style));
        terminal.flush();
    }

    private boolean pause(final Runnable between) {
        final long deadlineNs = System.nanoTime() + (long) (watchSeconds * TimeUnit.SECONDS.toNanos(1));
        while (System.nanoTime() - deadlineNs < 0) {
            between.run();
            try {
                TimeUnit.MILLISECONDS.sleep(20);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
