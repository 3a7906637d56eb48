package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.text.Page;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.OutputOptions;
import picocli.CommandLine.Mixin;

/** A command that shows something of a server: once or again and again, for people or for programs. */
public abstract class ListCommand extends ClientCommand {
    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Made by picocli. */
    protected ListCommand() {}

    @Override
    protected final int run(final BlockingOperator operator) {
        output.show(() -> page(operator), operator::poll);
        return ExitCode.OK;
    }

    /** What to show. */
    protected abstract Page page(BlockingOperator operator);
}
