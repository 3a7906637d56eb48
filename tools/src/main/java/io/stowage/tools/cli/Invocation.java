package io.stowage.tools.cli;

import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** What every command receives from the root of the command line. */
public interface Invocation {
    /** The invocation that a command is part of. */
    static Invocation of(final CommandSpec command) {
        return (Invocation) command.root().userObject();
    }

    /** Standard input, output and error. */
    Terminal terminal();

    /** Whether {@code --verbose} asks for stack traces and logs. */
    boolean verbose();

    /** The configuration keys that {@code -D} sets. */
    Map<String, String> overrides();
}
