package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Outcome;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.tools.cli.ExitCode;
import java.util.List;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Option;

/** The base of the commands that change a server's state and print the result. */
public abstract class ActionCommand extends ClientCommand {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    protected ActionCommand() {}

    /**
     * Prints a successful outcome and returns the exit code.
     *
     * @param done the line to print as text output.
     * @param more alternating names and values for the JSON output, in addition to result and position.
     * @throws ToolException if the command was refused.
     */
    public final int printOutcome(final Outcome outcome, final String done, final Object... more) {
        if (!outcome.isOk()) {
            throw new ToolException(outcome.text());
        }
        if (json) {
            final var object = Json.object(more);
            object.put("result", outcome.result());
            object.put("position", outcome.position());
            terminal().line(Json.line(object));
        } else {
            terminal().line(done);
        }
        return ExitCode.OK;
    }

    protected final boolean isJson() {
        return json;
    }

    /**
     * Sends one command for each element in turn, stopping at the first refusal. Returns the last outcome, or OK for an
     * empty list. {@code send} sends an element's command and returns its correlation ID.
     */
    protected static <T> Outcome sendEach(
            final BlockingOperator operator, final List<T> all, final ToLongFunction<T> send) {
        Outcome outcome =
                new Outcome(ResultCode.OK, Reason.NONE, 0, 0, operator.status().position());
        for (int i = 0; i < all.size() && outcome.isOk(); i++) {
            final T next = all.get(i);
            outcome = operator.command(() -> send.applyAsLong(next));
        }
        return outcome;
    }

    @Override
    protected abstract int run(BlockingOperator operator);
}
