package io.stowage.tools.released;

import io.stowage.tools.Stowage;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.IdOrName;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Describes the parts of the command line that scripts rely on: commands, options, parameters, health codes and exit
 * statuses.
 */
final class CommandLineFacts {
    private final InterfaceFacts facts = new InterfaceFacts();

    private CommandLineFacts() {}

    static InterfaceFacts ofCurrentCode() {
        final CommandLineFacts all = new CommandLineFacts();
        final CommandLine root = Stowage.commandLine(nullTerminal());
        all.add("stowage", root);
        addHealthCodes(all.facts);
        all.facts.add("exit status, done", status("--version"));
        all.facts.add("exit status, failed", status("scenario", "/there is no such file"));
        all.facts.add("exit status, wrong usage", status("no-such-command"));
        return all.facts;
    }

    /**
     * Adds the health codes, which users' alerts refer to. They are read from the reference page, which lists them all.
     */
    private static void addHealthCodes(final InterfaceFacts facts) {
        try (Stream<String> lines = Files.lines(Path.of("..", "docs", "reference", "health.md"))) {
            lines.filter(line -> line.startsWith("| `"))
                    .forEach(line -> facts.add("stowage health, code " + line.split("`", 3)[1]));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Terminal nullTerminal() {
        final PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        return new Terminal(discarded, discarded, Reader.nullReader(), false, false, false);
    }

    private static String status(final String... args) {
        return Integer.toString(Stowage.run(nullTerminal(), args));
    }

    private void add(final String path, final CommandLine command) {
        facts.addRequired(path, requiredArguments(command));
        for (final OptionSpec option : command.getCommandSpec().options()) {
            // Options that all commands share are recorded only for the root command.
            final boolean isGlobal = option.inherited() || option.usageHelp() || option.versionHelp();
            if (!isGlobal || command.getParent() == null) {
                for (final String name : option.names()) {
                    add(path + ' ' + name, option);
                }
            }
        }
        for (final PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
            add(path + " parameter " + parameter.index(), parameter);
        }
        for (final Map.Entry<String, CommandLine> subcommand :
                command.getSubcommands().entrySet()) {
            add(path + ' ' + subcommand.getKey(), subcommand.getValue());
        }
    }

    /**
     * Returns the command's required options and parameters, except those in an argument group, which has its own rules
     * for what is required.
     */
    private static List<String> requiredArguments(final CommandLine command) {
        return command.getCommandSpec().args().stream()
                .filter(argument -> argument.required() && argument.group() == null)
                .map(argument -> argument instanceof OptionSpec option
                        ? option.longestName()
                        : "parameter-" + ((PositionalParamSpec) argument).index())
                .sorted()
                .toList();
    }

    private void add(final String name, final ArgSpec argument) {
        facts.add(name);
        if (argument.arity().min() == 0 && argument.isOption()) {
            facts.add(name, "alone");
        }
        if (argument.isMultiValue()) {
            facts.add(name, "repeatable");
        }
        if (argument.arity().max() > 0) {
            addValues(name, argument);
        }
    }

    private void addValues(final String name, final ArgSpec argument) {
        final Class<?> type = argument.auxiliaryTypes()[argument.auxiliaryTypes().length - 1];
        // Only an enum's completion candidates are its complete set of values. For other types they are just
        // suggestions.
        if (type.isEnum()) {
            argument.completionCandidates().forEach(value -> facts.add(name, "with " + value));
            return;
        }
        if (type == int.class || type == Integer.class || type == long.class || type == Long.class) {
            facts.add(name, "with a whole number");
        } else if (type == double.class || type == Double.class) {
            // Record both, so that an option may change from integers to decimals without counting as a break.
            facts.add(name, "with a whole number", "with a decimal number");
        } else if (type == IdOrName.class) {
            // Record both, so that an option that took only IDs may also accept names without counting as a break.
            facts.add(name, "with a whole number", "with a text");
        } else {
            facts.add(name, "with a text");
        }
    }
}
