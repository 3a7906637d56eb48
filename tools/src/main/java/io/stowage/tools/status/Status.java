package io.stowage.tools.status;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.status.StatusPage;
import io.stowage.common.text.Page;
import io.stowage.tools.connect.ListCommand;
import picocli.CommandLine.Command;

/** {@code stowage status}: prints a summary of the cluster's health and space. */
@Command(name = "status", description = "Health and space of the cluster at a glance.")
public final class Status extends ListCommand {
    public Status() {}

    @Override
    protected Page page(final BlockingOperator operator) {
        return StatusPage.page(operator, observe(operator));
    }
}
