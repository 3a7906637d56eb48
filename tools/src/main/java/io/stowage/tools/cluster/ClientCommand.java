package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.tools.Stowage;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.connect.ServerConnection;
import io.stowage.tools.output.Terminal;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that speaks to a server as an operator. */
public abstract class ClientCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    private @Nullable ServerConnection opened;

    /** Made by picocli. */
    protected ClientCommand() {}

    @Override
    public final Integer call() {
        check();
        try (ServerConnection connection = connect.open();
                BlockingOperator operator = connect.operator(connection)) {
            opened = connection;
            return run(operator);
        }
    }

    /** Refuses wrong arguments before anybody is spoken to. */
    protected void check() {}

    /** Does what the command is for. */
    protected abstract int run(BlockingOperator operator);

    /** The way to the server, while the command runs. */
    protected final ServerConnection connection() {
        return Objects.requireNonNull(opened, "the command does not run");
    }

    /** The command line of this command. */
    protected final CommandSpec spec() {
        return spec;
    }

    /** Who to speak to. */
    protected final Terminal terminal() {
        return Stowage.of(spec).terminal();
    }
}
