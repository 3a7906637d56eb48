package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.text.Page;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.OutputOptions;
import picocli.CommandLine.Mixin;

/** The base of the commands that query a server and print the result as text or JSON, once or with {@code --watch}. */
public abstract class ListCommand extends ClientCommand {
    @Mixin
    private OutputOptions output = new OutputOptions();

    protected ListCommand() {}

    @Override
    protected final int run(final BlockingOperator operator) {
        output.show(() -> page(operator), operator::poll);
        return ExitCode.OK;
    }

    /** Queries the server and returns the page to print. */
    protected abstract Page page(BlockingOperator operator);
}
