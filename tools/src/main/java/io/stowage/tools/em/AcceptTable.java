package io.stowage.tools.em;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code stowage em accept-table}: lets an extent manager start with a table that was refused. */
@Command(
        name = "accept-table",
        description = "Let an extent manager start once with a refused table, if the newest cannot be rebuilt.")
final class AcceptTable extends ActionCommand {
    @Parameters(index = "0", paramLabel = "EM", description = "Extent manager id.")
    private int em;

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            description = "The table's name from the refusal, as in 12-9f3a61; 'none' withdraws an acceptance.")
    private String name = "";

    @Option(names = "--force", description = "Accept a table that 'stowage health' does not list as refused.")
    private boolean force;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    private long version;

    @Override
    protected void check() {
        try {
            version = name.equals("none") ? 0 : TableVersions.parse(name);
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec().commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    protected int run(final BlockingOperator operator) {
        FeatureLevelChecks.require(operator, FeatureLevel.V0_6, "accepting a table");
        final String table = version == 0 ? "none" : TableVersions.format(version);
        if (version != 0) {
            if (!force) {
                requireRefused(operator, table);
            }
            confirmation.require("Accept table " + table + " for extent manager " + em + " instead of rebuilding it"
                    + " from the disks? Extents that were created or moved since it was current may be lost.");
        }
        return printOutcome(
                operator.command(() -> operator.client().acceptTable(em, version)),
                "extent manager " + em
                        + (version == 0 ? " has no accepted table" : " may now start with table " + table),
                "em",
                em,
                "table",
                table);
    }

    /** Catches a mistyped name or ID. The server cannot, because refusals are not part of its replicated state. */
    private void requireRefused(final BlockingOperator operator, final String table) {
        final long refused = new ClusterQueries(operator)
                .troubles().stream()
                        .filter(fault -> fault.kind() == TroubleKind.TABLE_REFUSED && fault.subject() == em)
                        .mapToLong(TroubleRow::found)
                        .findFirst()
                        .orElse(0);
        if (refused != version) {
            throw new ToolException("nothing was done: extent manager " + em
                    + (refused == 0
                            ? " has no refused table"
                            : " was last refused with table " + TableVersions.format(refused) + ", not " + table)
                    + "; check the id and the name, or use --force");
        }
    }
}
