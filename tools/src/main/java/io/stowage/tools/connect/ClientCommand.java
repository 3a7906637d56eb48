package io.stowage.tools.connect;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.ResultCode;
import io.stowage.common.connect.NoAnswerException;
import io.stowage.common.connect.ServerConnection;
import io.stowage.server.health.Diagnosis;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base of the commands that connect to a server in the operator role. */
public abstract class ClientCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    private @Nullable ServerConnection opened;

    protected ClientCommand() {}

    @Override
    public Integer call() {
        check();
        try (ServerConnection connection = open()) {
            opened = connection;
            prepare(connection);
            try (BlockingOperator operator = connect.operator(connection)) {
                return run(operator);
            } catch (final NoAnswerException e) {
                throw unanswered(e);
            } catch (final StowageException e) {
                throw e.result() == ResultCode.NULL_VAL ? unanswered(e) : e;
            }
        }
    }

    private ServerConnection open() {
        try {
            return connect.open();
        } catch (final NoAnswerException e) {
            throw unanswered(e);
        }
    }

    private RuntimeException unanswered(final RuntimeException failure) {
        onNoAnswer(() -> ConnectionDiagnosis.diagnose(connect, opened, String.valueOf(failure.getMessage())));
        return failure;
    }

    /**
     * Called before the command fails because the server does not respond. The diagnosis is lazy because it takes
     * seconds.
     */
    protected void onNoAnswer(final Supplier<Diagnosis> diagnosis) {}

    /** Validates the arguments before connecting. */
    protected void check() {}

    /** May start background work that overlaps with the opening of the session. */
    protected void prepare(final ServerConnection connection) {}

    /** Runs the command and returns its exit code. */
    protected abstract int run(BlockingOperator operator);

    /** Returns the connection to the server. Valid only while the command runs. */
    protected final ServerConnection connection() {
        return Objects.requireNonNull(opened, "the command does not run");
    }

    /** Returns this command's picocli model. */
    protected final CommandSpec spec() {
        return spec;
    }

    /** Returns the terminal for this command's input and output. */
    protected final Terminal terminal() {
        return Invocation.of(spec).terminal();
    }

    protected final ConnectOptions connectOptions() {
        return connect;
    }
}
