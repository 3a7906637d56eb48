package io.stowage.tools.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.common.status.StatusPage;
import io.stowage.common.status.StatusPage.Detail;
import io.stowage.common.text.Page;
import io.stowage.server.health.Observation;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.connect.ListCommand;
import picocli.CommandLine.Command;

/** {@code stowage status}: prints a summary of the cluster's health and space. */
@Command(name = "status", description = "Health and space of the cluster at a glance. --verbose adds the reasons.")
public final class Status extends ListCommand {
    public Status() {}

    @Override
    protected Page page(final BlockingQueries operator) {
        final Observation observation = observe(operator);
        final Detail detail = Invocation.of(spec()).verbose() ? Detail.FULL : Detail.BRIEF;
        return past() == null
                ? StatusPage.page(operator, observation, detail)
                : StatusPage.pastPage(operator, observation);
    }
}
