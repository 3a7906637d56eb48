package io.stowage.tools;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.Text;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Terminal;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints a failure as one line on standard error, and its stack trace only with {@code --verbose}. */
final class Errors implements IParameterExceptionHandler, IExecutionExceptionHandler {
    /**
     * Matches overlong words, which are cut to 200 characters. Messages quote user input, which can have any length.
     */
    private static final Pattern LONG_WORD = Pattern.compile("(\\S{200})\\S{100,}+");

    /** The maximum length of a message. A longer one is cut in the middle, because the remedy is at its end. */
    private static final int MAX_MESSAGE_LENGTH = 1_500;

    private static final int KEPT_TAIL_LENGTH = 500;

    private final Terminal terminal;

    Errors(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleParseException(final ParameterException exception, final String[] args) {
        final CommandLine command = exception.getCommandLine();
        final String what = exception instanceof UnmatchedArgumentException unmatched
                ? unknown(unmatched, command)
                : firstLine(String.valueOf(exception.getMessage())).replaceFirst("^Error: ", "");
        terminal.error("stowage: " + truncate(what) + " (try '"
                + command.getCommandSpec().qualifiedName() + " --help')");
        return ExitCode.USAGE;
    }

    private static String unknown(final UnmatchedArgumentException exception, final CommandLine command) {
        final String written = exception.getUnmatched().getFirst();
        final String suggestion = CommandSuggestions.suggest(written, command);
        return "'" + written + "' is not known here" + (suggestion.isEmpty() ? "" : "; " + suggestion);
    }

    @Override
    public int handleExecutionException(
            final Exception exception, final CommandLine command, final ParseResult parseResult) {
        final boolean verbose = command.getCommandSpec().root().userObject() instanceof Stowage root && root.verbose();
        final String text = truncate(text(exception, verbose));
        terminal.error("stowage: " + text + permissionAdvice(exception, text));
        if (verbose) {
            exception.printStackTrace(terminal.err());
            terminal.err().flush();
        }
        return ExitCode.FAILED;
    }

    /**
     * Returns the text to print. Stowage's own exceptions, invalid arguments and I/O errors are printed as they are;
     * anything else is labelled an internal error.
     */
    private static String text(final Exception exception, final boolean verbose) {
        final String message = exception.getMessage();
        if (message != null && (isStowageException(exception) || exception instanceof IllegalArgumentException)) {
            return firstLine(message);
        }
        if (exception instanceof UncheckedIOException || exception instanceof FileSystemException) {
            return firstLine(FileErrors.describe(exception));
        }
        return "internal error: " + firstLine(exception.toString()) + (verbose ? "" : " (--verbose shows where)");
    }

    /**
     * Reports a stack overflow or an exhausted heap, caused by input that is too deep or too large, and returns the
     * exit code. Other errors are rethrown.
     */
    int handle(final VirtualMachineError error) {
        if (error instanceof StackOverflowError) {
            terminal.error("stowage: the input is nested too deeply; check that it is the right file");
        } else if (error instanceof OutOfMemoryError) {
            terminal.error("stowage: out of memory (the heap limit is "
                    + Text.bytes(Runtime.getRuntime().maxMemory())
                    + "); request less, or set STOWAGE_OPTS=-Xmx4g");
        } else {
            throw error;
        }
        return ExitCode.FAILED;
    }

    /** Returns the remedy if a denied access is among the causes, and names that cause unless {@code text} does. */
    private static String permissionAdvice(final Exception exception, final String text) {
        for (Throwable cause = exception; cause != null; cause = cause.getCause()) {
            if (cause instanceof AccessDeniedException) {
                return (text.contains("permission denied") ? " (" : " (permission denied; ")
                        + "run this as the owner of the files)";
            }
        }
        return "";
    }

    private static String truncate(final String text) {
        final String words = LONG_WORD.matcher(text).replaceAll("$1...");
        return words.length() <= MAX_MESSAGE_LENGTH
                ? words
                : words.substring(0, MAX_MESSAGE_LENGTH - KEPT_TAIL_LENGTH) + " ... "
                        + words.substring(words.length() - KEPT_TAIL_LENGTH);
    }

    private static boolean isStowageException(final Exception exception) {
        return exception.getClass().getName().startsWith("io.stowage.");
    }

    private static String firstLine(final String text) {
        return text.lines().findFirst().orElse(text);
    }
}
