package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.tools.output.ListOptions;
import io.stowage.tools.output.Listing;
import io.stowage.tools.output.Page;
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
