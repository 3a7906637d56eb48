package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.text.Page;
import io.stowage.tools.cli.ListOptions;
import io.stowage.tools.cli.Listing;
import picocli.CommandLine.Mixin;

/** A command that lists things of a server, of which people choose and sort. */
public abstract class TableCommand extends ListCommand {
    @Mixin
    private ListOptions chosen = new ListOptions();

    /** Made by picocli. */
    protected TableCommand() {}

    @Override
    protected final Page page(final BlockingOperator operator) {
        return chosen.apply(listing(operator));
    }

    /** What there is. */
    protected abstract Listing<?> listing(BlockingOperator operator);
}
