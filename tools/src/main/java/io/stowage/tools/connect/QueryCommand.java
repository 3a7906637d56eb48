package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.MemberRow;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.connect.TlsPreload;
import io.stowage.common.text.Page;
import io.stowage.server.health.Observation;
import io.stowage.tools.cli.OutputOptions;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/**
 * The base of the commands that only query the engine. They run the same code against a server and, with {@code --at},
 * against a replayed state. A command that changes something, or asks for what only a server knows, must not extend it.
 */
public abstract class QueryCommand extends ClientCommand {
    @Mixin
    private PastOptions at = new PastOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    private @Nullable BlockingOperator live;
    private @Nullable PastState past;
    private boolean hasWarned;

    protected QueryCommand() {}

    @Override
    public final Integer call() {
        if (!at.isGiven()) {
            return super.call();
        }
        check();
        try (PastState state = at.open(connectOptions())) {
            past = state;
            return query(state.queries());
        }
    }

    @Override
    protected final void prepare(final ServerConnection connection) {
        if (connection.isTls()) {
            TlsPreload.startParser();
        }
    }

    @Override
    protected final int run(final BlockingOperator operator) {
        live = operator;
        return query(operator);
    }

    /** Runs the command and returns its exit code. */
    protected abstract int query(BlockingQueries state);

    /** Returns the replayed state, or null if the command queries a server. */
    protected final @Nullable PastState past() {
        return past;
    }

    protected final OutputOptions output() {
        return output;
    }

    /** Prints a page once, or repeatedly with {@code --watch}. */
    protected final void show(final Supplier<Page> page) {
        if (past == null) {
            output.show(page, this::keepSessionAlive);
        } else {
            output.showOnce(past.marked(page.get()));
        }
    }

    /** Call it every few seconds while waiting. */
    protected final void keepSessionAlive() {
        Objects.requireNonNull(live).poll();
    }

    /**
     * Collects the input for a health diagnosis. Each member is probed directly, because the replicated state does not
     * record which members are running.
     */
    protected final Observation observe(final BlockingQueries state) {
        if (past != null) {
            return past.observe(state);
        }
        if (Objects.requireNonNull(live).leaderMember() == MemberAnswer.NONE) {
            return Observation.of(state, List.of());
        }
        final List<MemberAnswer> members = connection()
                .censusIfKnown(state.memberList().rows().stream()
                        .collect(Collectors.toMap(MemberRow::member, MemberRow::host)))
                .answers();
        if (members.isEmpty() && !hasWarned) {
            hasWarned = true;
            terminal().error("warning: no member reported which members are up");
        }
        return Observation.of(state, members);
    }
}
