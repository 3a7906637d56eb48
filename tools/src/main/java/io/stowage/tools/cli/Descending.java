package io.stowage.tools.cli;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Makes picocli accept {@code -COLUMN} as the value of {@code --sort}. Otherwise {@code -capacity} would be parsed as
 * the option {@code -c}.
 */
final class Descending implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("PMD.ReplaceVectorWithList")
    public boolean preprocess(
            final Stack<String> args, final CommandSpec command, final ArgSpec option, final Map<String, Object> info) {
        if (args.isEmpty() || !args.peek().matches("-[A-Za-z].*")) {
            return false;
        }
        option.setValue(args.pop());
        return true;
    }
}
