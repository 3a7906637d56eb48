package io.stowage.tools.released;

import io.stowage.tools.Stowage;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.Named;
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

/** What scripts rely on: commands, their options and parameters, and exit statuses. */
final class CommandLineFacts {
    private final Facts facts = new Facts();

    private CommandLineFacts() {}

    static Facts ofPresentCode() {
        final CommandLineFacts all = new CommandLineFacts();
        final CommandLine root = Stowage.commandLine(silent());
        all.add("stowage", root);
        addHealthCodes(all.facts);
        all.facts.add("exit status, done", status("--version"));
        all.facts.add("exit status, failed", status("scenario", "/there is no such file"));
        all.facts.add("exit status, wrong usage", status("no-such-command"));
        return all.facts;
    }

    /** Alerts name them. The page has all that the program knows. */
    private static void addHealthCodes(final Facts facts) {
        try (Stream<String> lines = Files.lines(Path.of("..", "docs", "reference", "health.md"))) {
            lines.filter(line -> line.startsWith("| `"))
                    .forEach(line -> facts.add("stowage health, code " + line.split("`", 3)[1]));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Terminal silent() {
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        return new Terminal(nowhere, nowhere, Reader.nullReader(), false, false, false);
    }

    private static String status(final String... args) {
        return Integer.toString(Stowage.run(silent(), args));
    }

    private void add(final String path, final CommandLine command) {
        facts.addNeeds(path, needed(command));
        for (final OptionSpec option : command.getCommandSpec().options()) {
            // The root's lines stand for the options that all commands have.
            final boolean isOfAll = option.inherited() || option.usageHelp() || option.versionHelp();
            if (!isOfAll || command.getParent() == null) {
                for (final String name : option.names()) {
                    add(path + ' ' + name, option);
                }
            }
        }
        for (final PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
            add(path + " parameter " + parameter.index(), parameter);
        }
        for (final Map.Entry<String, CommandLine> below :
                command.getSubcommands().entrySet()) {
            add(path + ' ' + below.getKey(), below.getValue());
        }
    }

    /** Of a group of options one is needed; which of them may stand alone is the group's affair. */
    private static List<String> needed(final CommandLine command) {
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
        // What the shell completes elsewhere are words among others.
        if (type.isEnum()) {
            argument.completionCandidates().forEach(value -> facts.add(name, "with " + value));
            return;
        }
        if (type == int.class || type == Integer.class || type == long.class || type == Long.class) {
            facts.add(name, "with a whole number");
        } else if (type == double.class || type == Double.class) {
            // A later version may take decimals where whole numbers were wanted.
            facts.add(name, "with a whole number", "with a decimal number");
        } else if (type == Named.class) {
            // A later version may take names where ids were wanted.
            facts.add(name, "with a whole number", "with a text");
        } else {
            facts.add(name, "with a text");
        }
    }
}
