package io.stowage.tools.cli;

import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Printable;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A command's standard input, output and error, and the capabilities of the terminal behind them. Not thread-safe. */
public final class Terminal {
    private static final int WIDTH_DEFAULT = 100;
    private static final int WIDTH_MIN = 60;
    private static final String CLEAR = "\033[H\033[2J";

    private final PrintWriter out;
    private final PrintWriter err;
    private final BufferedReader in;
    private final boolean isScreen;
    private final boolean canPrompt;
    private final boolean hasColour;
    private final Supplier<ScreenSize> size;

    /**
     * Creates a terminal of the default size from streams.
     *
     * @param isScreen whether output goes to an interactive terminal, and so may be redrawn.
     */
    public Terminal(
            final PrintWriter out,
            final PrintWriter err,
            final Reader in,
            final boolean isScreen,
            final boolean canPrompt,
            final boolean hasColour) {
        this(out, err, in, isScreen, canPrompt, hasColour, () -> ScreenSize.DEFAULT);
    }

    /**
     * Creates a resizable terminal from streams.
     *
     * @param isScreen whether output goes to an interactive terminal, and so may be redrawn.
     * @param size supplies the current screen size; needed only for an interactive terminal.
     */
    public Terminal(
            final PrintWriter out,
            final PrintWriter err,
            final Reader in,
            final boolean isScreen,
            final boolean canPrompt,
            final boolean hasColour,
            final Supplier<ScreenSize> size) {
        this.out = out;
        this.err = err;
        this.in = new BufferedReader(in);
        this.isScreen = isScreen;
        this.canPrompt = canPrompt;
        this.hasColour = hasColour;
        this.size = size;
    }

    /**
     * Returns the terminal of this process. Colours and redrawing are enabled if standard output is a terminal and
     * {@code TERM} is not {@code dumb}. A non-empty {@code NO_COLOR} disables colours.
     */
    public static Terminal ofProcess() {
        final boolean isScreen = isTerminal(1) && !"dumb".equals(System.getenv("TERM"));
        final boolean isTyped = isTerminal(0);
        final String noColour = System.getenv("NO_COLOR");
        return new Terminal(
                new PrintWriter(System.out, isScreen, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8),
                // A typed answer has no byte-order mark, and may be shorter than one.
                isTyped
                        ? new InputStreamReader(System.in, StandardCharsets.UTF_8.newDecoder())
                        : new RedirectedInput(System.in),
                isScreen,
                isTyped,
                isScreen && (noColour == null || noColour.isEmpty()),
                ScreenSize::ofTerminal);
    }

    /** {@return standard output, for results} */
    public PrintWriter out() {
        return out;
    }

    /** {@return standard error, for errors and progress} */
    public PrintWriter err() {
        return err;
    }

    /** {@return standard input} */
    public BufferedReader in() {
        return in;
    }

    /** {@return whether output goes to an interactive terminal, and so may be redrawn} */
    public boolean isScreen() {
        return isScreen;
    }

    /**
     * Returns the colour support and line width for output. The width is unlimited for a file or pipe, so that nothing
     * is omitted there.
     */
    public OutputStyle style() {
        return new OutputStyle(hasColour, isScreen ? size().width() : Integer.MAX_VALUE);
    }

    /** Returns the current screen size. */
    public ScreenSize size() {
        return size.get();
    }

    /** {@return whether colours are shown} */
    public boolean hasColour() {
        return hasColour;
    }

    /** Prints a line to standard output, with control characters made printable. */
    public void line(final String line) {
        out.println(Printable.lines(line, hasColour));
    }

    /** Flushes standard output, then prints a line to standard error. */
    public void error(final String line) {
        out.flush();
        err.println(Printable.lines(line, false));
        err.flush();
    }

    /** Clears the screen. Does nothing if output is not a terminal. */
    public void clear() {
        if (isScreen) {
            out.print(CLEAR);
        }
    }

    /** Flushes standard output and standard error. */
    public void flush() {
        out.flush();
        err.flush();
    }

    /**
     * Returns the line width from the {@code COLUMNS} environment variable, but at least 60; 100 if the variable is
     * unset or invalid.
     */
    public int width() {
        final String columns = System.getenv("COLUMNS");
        try {
            return columns == null ? WIDTH_DEFAULT : Math.max(WIDTH_MIN, Integer.parseInt(columns));
        } catch (final NumberFormatException notANumber) {
            return WIDTH_DEFAULT;
        }
    }

    /**
     * Prompts the user to confirm an irreversible action.
     *
     * @param question the prompt, which describes the action.
     * @return true only if the answer is yes.
     * @throws Confirmation.NoTerminalException if standard input is not a terminal.
     */
    public boolean confirm(final String question) {
        if (!canPrompt) {
            throw new Confirmation.NoTerminalException(question);
        }
        out.flush();
        err.print(question + " [y/N] ");
        err.flush();
        try {
            final @Nullable String answer = in.readLine();
            if (answer == null) {
                return false;
            }
            final String given = answer.strip().toLowerCase(Locale.ROOT);
            return given.equals("y") || given.equals("yes");
        } catch (final IOException e) {
            throw new UncheckedIOException("the answer cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether a file descriptor is a terminal, according to {@code /proc}. Without {@code /proc}, the state of
     * the JVM's console is used for all descriptors.
     */
    private static boolean isTerminal(final int descriptor) {
        final Path link = Path.of("/proc/self/fd/" + descriptor);
        if (!Files.isSymbolicLink(link)) {
            return Optional.ofNullable(System.console())
                    .map(Console::isTerminal)
                    .orElse(false);
        }
        try {
            final String target = Files.readSymbolicLink(link).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (final IOException e) {
            return false;
        }
    }
}
