package io.stowage.tools.pool;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.Created;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.TierState;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.cli.Group;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.IdOrName;
import io.stowage.tools.connect.TableCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stowage pool}: lists, creates and removes storage pools. */
@Command(
        name = "pool",
        description = "Storage pools: list, create, remove.",
        subcommands = {PoolCommand.ListPools.class, PoolCommand.Create.class, PoolCommand.Remove.class})
public final class PoolCommand extends Group {
    public PoolCommand() {}

    /** Lists all pools. */
    @Command(name = "list", description = "List all storage pools.")
    static final class ListPools extends TableCommand {
        @Override
        protected Listing<?> listing(final BlockingQueries operator) {
            final List<HeadroomRow> headroom = new CapacityQueries(UnlicensedChannel.around(operator)).headroom();
            final DataSafety safety = DataSafety.of(operator, headroom);
            return PoolList.of(Fleet.of(operator), headroom, safety, TierState.of(operator, safety));
        }
    }

    /** Creates a pool. */
    @Command(name = "create", description = "Create a storage pool. Idempotent.")
    static final class Create extends ActionCommand {
        @Parameters(paramLabel = "NAME", description = "Name.")
        private String name = "";

        @Override
        protected int run(final BlockingOperator operator) {
            final Created created = operator.createPool(name);
            return printOutcome(created.outcome(), "pool " + created.id() + " exists: " + name, "pool", created.id());
        }
    }

    /** Removes an empty pool. */
    @Command(name = "remove", description = "Remove an empty storage pool.")
    static final class Remove extends ActionCommand {
        @Parameters(paramLabel = "POOL", description = "Pool: its id or name.")
        private IdOrName named = IdOrName.NONE;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        protected int run(final BlockingOperator operator) {
            final int pool = named.pool(operator);
            confirmation.require("Remove pool " + named.label(pool) + "?");
            return printOutcome(
                    operator.command(() -> operator.client().removePool(pool)),
                    "pool " + pool + " is removed",
                    "pool",
                    pool);
        }
    }
}
