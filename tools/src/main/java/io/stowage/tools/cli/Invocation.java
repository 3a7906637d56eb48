package io.stowage.tools.cli;

import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** The terminal and global options that the root command provides to every subcommand. */
public interface Invocation {
    /** Returns the invocation that a command belongs to. */
    static Invocation of(final CommandSpec command) {
        return (Invocation) command.root().userObject();
    }

    /** Returns the standard input, output and error streams. */
    Terminal terminal();

    /** Returns whether {@code --verbose} was given, which enables stack traces and logs. */
    boolean verbose();

    /** Returns the process settings given with {@code -D}. */
    Map<String, String> overrides();
}
