package io.stowage.bench;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The entry point of {@code stowage bench}. */
@Command(
        name = "stowage",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        version = "Benchmarks; available in a source checkout only.",
        subcommands = BenchCommand.class)
public final class BenchMain implements Runnable {
    private static final int FAILED = 1;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private BenchMain() {}

    /**
     * Runs one benchmark and ends the process with its status.
     *
     * @param args the command line, from {@code bench} on.
     */
    public static void main(final String[] args) {
        final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        final PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        System.exit(run(out, err, args));
    }

    /**
     * Runs one benchmark.
     *
     * @param args the command line, starting with {@code bench}.
     * @return 0 on success, 1 on failure and 2 for a usage error.
     */
    public static int run(final PrintWriter out, final PrintWriter err, final String... args) {
        return commandLine()
                .setOut(out)
                .setErr(err)
                .setExecutionExceptionHandler((exception, line, parsed) -> {
                    line.getErr().println("stowage: " + text(exception));
                    return FAILED;
                })
                .setParameterExceptionHandler((exception, arguments) -> {
                    final CommandLine line = exception.getCommandLine();
                    line.getErr()
                            .println("stowage: " + exception.getMessage() + " (try '"
                                    + line.getCommandSpec().qualifiedName() + " --help')");
                    return line.getCommandSpec().exitCodeOnInvalidInput();
                })
                .execute(args);
    }

    static CommandLine commandLine() {
        // Otherwise the value of '--member-option -Dname=value' is taken for the option -D.
        return new CommandLine(new BenchMain())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAllowOptionsAsOptionParameters(true);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command; this program has only 'bench'");
    }

    private static String text(final Exception exception) {
        final String message = exception.getMessage();
        final boolean hasUserMessage = exception.getClass().getName().startsWith("io.stowage.")
                || exception instanceof IllegalArgumentException;
        return message != null && hasUserMessage ? message : "internal error: " + exception;
    }
}
