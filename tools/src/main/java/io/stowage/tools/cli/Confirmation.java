package io.stowage.tools.cli;

import io.stowage.common.text.ToolException;
import java.io.Serial;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin that prompts for confirmation of a dangerous action, unless {@code --yes} is given. */
public final class Confirmation {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    public Confirmation() {}

    /**
     * Returns only if {@code --yes} was given or the user confirms.
     *
     * @param question the prompt, which describes the action.
     * @throws ParameterException if there is no terminal to prompt on.
     * @throws ToolException if the user declines.
     */
    public void require(final String question) {
        if (yes) {
            return;
        }
        try {
            if (!Invocation.of(spec).terminal().confirm(question)) {
                throw new ToolException("nothing was done");
            }
        } catch (final NoTerminalException missing) {
            throw new ParameterException(
                    spec.commandLine(),
                    missing.getMessage() + " Cannot ask for confirmation without a terminal; add --yes to proceed",
                    missing);
        }
    }

    /** Thrown when confirmation is needed but standard input is not a terminal. */
    static final class NoTerminalException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        NoTerminalException(final String question) {
            super(question);
        }
    }
}
