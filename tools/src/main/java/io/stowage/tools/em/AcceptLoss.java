package io.stowage.tools.em;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Figures;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stowage em accept-loss}: gives up the segments that an extent manager's table has lacked since a restart. */
@Command(
        name = "accept-loss",
        description = "Give up the segments that an extent manager's table has lacked since a restart.")
final class AcceptLoss extends ActionCommand {
    @Parameters(index = "0", paramLabel = "EM", description = "Extent manager id.")
    private int em;

    @Parameters(
            index = "1",
            paramLabel = "SEGMENTS",
            description = "The number of missing segments, as 'stowage health' shows it.")
    private long segments;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    protected int run(final BlockingOperator operator) {
        FeatureLevelChecks.require(operator, FeatureLevel.V0_7, "accepting a loss");
        final String loss = Figures.count(segments, "segment") + " of extent manager " + em;
        confirmation.require("Give up " + loss + " instead of starting it with its newest table?"
                + " Disks can then be removed although they hold the only copies.");
        return printOutcome(
                operator.command(() -> operator.client().acceptLoss(em, segments)),
                "gave up " + loss,
                "em",
                em,
                "segments",
                segments);
    }
}
