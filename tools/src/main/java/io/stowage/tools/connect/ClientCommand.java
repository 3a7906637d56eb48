package io.stowage.tools.connect;

import io.stowage.client.MemberAnswer;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.MemberRow;
import io.stowage.codecs.ResultCode;
import io.stowage.common.connect.NoAnswerException;
import io.stowage.common.connect.ServerConnection;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Observation;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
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
    private boolean hasWarned;

    /** Made by picocli. */
    protected ClientCommand() {}

    @Override
    public final Integer call() {
        check();
        try (ServerConnection connection = open()) {
            opened = connection;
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
        onNoAnswer(() -> NoSession.diagnose(connect, opened, String.valueOf(failure.getMessage())));
        return failure;
    }

    /** The server gives no answer, and the command is about to fail. Finding out why takes seconds. */
    protected void onNoAnswer(final Supplier<Diagnosis> diagnosis) {}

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
        return Invocation.of(spec).terminal();
    }

    /** What a diagnosis is made of. Each member is asked itself: the state of the cluster does not know who runs. */
    protected final Observation observe(final BlockingOperator operator) {
        final List<MemberAnswer> members = operator.leaderMember() == MemberAnswer.NONE
                ? List.of()
                : connection()
                        .censusIfKnown(operator.memberList().rows().stream()
                                .collect(Collectors.toMap(MemberRow::member, MemberRow::host)))
                        .answers();
        if (members.isEmpty() && operator.leaderMember() != MemberAnswer.NONE && !hasWarned) {
            hasWarned = true;
            terminal()
                    .error(
                            "warning: no member reported which members are up; servers before version 0.4 cannot over TLS");
        }
        return Observation.of(operator, members);
    }
}
