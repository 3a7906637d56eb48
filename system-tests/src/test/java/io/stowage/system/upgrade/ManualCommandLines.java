package io.stowage.system.upgrade;

import io.stowage.tools.Stowage;
import io.stowage.tools.cli.Terminal;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Finds the {@code stowage} command lines in a page of the manual, and has this build parse them. */
final class ManualCommandLines {
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```|^ {4}[^\n]*|`[^`\n]+`");

    /** A command begins a line, a code span or a part of a shell line, and ends where its words do. */
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:^ *(?:\\$ )?|[`(]|\\| |&& | -- |-u stowage )(?:\\./)?stowage(?= [a-z])"
                    + "((?: (?:'[^'\n]*'|\"[^\"\n]*\"|[^\\s`'\"|#&;()<>\\\\]+))+)");

    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");
    private static final Pattern SECTION = Pattern.compile("(?ms)^## stowage ([a-z -]+)$\\s*^```(.*?)^```");
    private static final Pattern OPTION = Pattern.compile("(?m)^ {2}(?:-\\w, | {4})--[a-z][\\w-]*");
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z_:,+]*|.*(\\$|\\.\\.\\.).*");

    private ManualCommandLines() {}

    /** Returns the arguments of each command line in the page's code. */
    static Stream<List<String>> in(final String page) {
        return CODE.matcher(page.replaceAll(" *\\\\\n *", " "))
                .results()
                .flatMap(code -> COMMAND.matcher(code.group()).results())
                .map(command -> WORD.matcher(command.group(1))
                        .results()
                        .map(word -> word.group().replaceAll("^['\"]|['\"]$", ""))
                        .toList())
                // The benchmarks are a separate program, for developers.
                .filter(arguments -> !arguments.getFirst().equals("bench"));
    }

    /** Returns each option in the help texts of the command reference, after the words of its command. */
    static List<List<String>> optionsIn(final String reference) {
        final List<List<String>> options = new ArrayList<>();
        for (final Matcher section = SECTION.matcher(reference); section.find(); ) {
            for (final Matcher option = OPTION.matcher(section.group(2)); option.find(); ) {
                for (final String name : option.group().strip().split(", ", -1)) {
                    options.add(List.of((section.group(1) + ' ' + name).split(" ", -1)));
                }
            }
        }
        return options;
    }

    /** Returns whether this build has a command with an option, which is the last of the words. */
    static boolean hasOption(final CommandLine parser, final List<String> words) {
        if (words.size() == 1) {
            return parser.getCommandSpec().optionsMap().containsKey(words.getFirst());
        }
        final CommandLine command = parser.getSubcommands().get(words.getFirst());
        return command != null && hasOption(command, words.subList(1, words.size()));
    }

    /** Returns this build's objections to a command line. The manual may omit arguments, or show placeholders. */
    static List<String> errors(final CommandLine parser, final List<String> arguments) {
        final List<Exception> errors = new ArrayList<>();
        try {
            for (ParseResult parsed = parser.parseArgs(arguments.toArray(String[]::new));
                    parsed != null;
                    parsed = parsed.subcommand()) {
                errors.addAll(parsed.errors());
            }
        } catch (final ParameterException refused) {
            errors.add(refused);
        }
        return errors.stream()
                .filter(error -> !(error instanceof MissingParameterException) && !isAboutAPlaceholder(error))
                .map(error -> "stowage " + String.join(" ", arguments) + ": " + error.getMessage())
                .toList();
    }

    /** Returns a parser that goes on after an error, so that a tolerated one hides no other. */
    static CommandLine parser() {
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        return collectErrors(
                Stowage.commandLine(new Terminal(nowhere, nowhere, Reader.nullReader(), false, false, false)));
    }

    private static CommandLine collectErrors(final CommandLine command) {
        command.getCommandSpec().parser().collectErrors(true);
        command.getSubcommands().values().forEach(ManualCommandLines::collectErrors);
        return command;
    }

    private static boolean isAboutAPlaceholder(final Exception error) {
        return switch (error) {
            case UnmatchedArgumentException unmatched ->
                unmatched.getUnmatched().stream().allMatch(PLACEHOLDER.asMatchPredicate());
            case ParameterException invalid ->
                invalid.getValue() != null
                        && PLACEHOLDER.matcher(invalid.getValue()).matches();
            default -> false;
        };
    }
}
