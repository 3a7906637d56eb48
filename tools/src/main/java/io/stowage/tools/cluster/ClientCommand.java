package io.stowage.tools.cluster;

import io.stowage.client.MemberAnswer;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.MemberRow;
import io.stowage.server.health.Observation;
import io.stowage.tools.Stowage;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.connect.ServerConnection;
import io.stowage.tools.output.Terminal;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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

    /** What a diagnosis is made of. Each member is asked itself: the state of the cluster does not know who runs. */
    final Observation observe(final BlockingOperator operator) {
        final List<MemberAnswer> members = operator.leaderMember() == MemberAnswer.NONE
                ? List.of()
                : connection()
                        .rollCall(operator.memberList().rows().stream()
                                .collect(Collectors.toMap(MemberRow::member, MemberRow::host)));
        return Observation.of(operator, members);
    }
}
