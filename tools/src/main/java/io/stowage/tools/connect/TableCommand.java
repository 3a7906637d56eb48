package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.text.Page;
import io.stowage.tools.cli.ListOptions;
import io.stowage.tools.cli.Listing;
import picocli.CommandLine.Mixin;

/** The base of the commands that print a table with filter and sort options. */
public abstract class TableCommand extends ListCommand {
    @Mixin
    private ListOptions chosen = new ListOptions();

    protected TableCommand() {}

    @Override
    protected final Page page(final BlockingOperator operator) {
        return chosen.apply(listing(operator));
    }

    /** Queries the server and returns all rows, before filtering and sorting. */
    protected abstract Listing<?> listing(BlockingOperator operator);
}
