package io.stowage.tools.alloc;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.EmConnection;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.ReservationRow;
import io.stowage.common.text.ToolException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A picocli mixin that selects the extent manager on whose behalf a command acts. */
public final class EmOptions {
    /** The default extent manager ID for manual allocations. */
    static final int EM_DEFAULT = 1000;

    @Option(
            names = "--em",
            paramLabel = "ID",
            description = "Extent manager to act for. Default: 1000, which is registered on first use.")
    private int em = EM_DEFAULT;

    @Option(
            names = "--space-version",
            paramLabel = "V",
            description =
                    "Space version. Default: the newest with open reservations, else the one after the last report.")
    private @Nullable Long version;

    public EmOptions() {}

    /**
     * Identifies a request's sender: the extent manager's ID, its incarnation (which increases with each restart), and
     * the space version (the counter that tags its reservations).
     */
    record Sender(int em, long incarnation, long version) {}

    /**
     * Returns the identity with which to send requests for the selected extent manager, registering it if necessary. An
     * existing one keeps its incarnation number, because a higher one would lock out its running process.
     */
    Sender connect(final BlockingOperator operator) {
        final Optional<EmRow> known = find(operator);
        if (known.isEmpty()) {
            // An incarnation must increase with each start, which the clock ensures. Only the first use gets here.
            final long incarnation = System.currentTimeMillis();
            final EmConnection connection = operator.connectEm(em, incarnation);
            connection.outcome().orThrow();
            return new Sender(em, incarnation, version == null ? connection.lastVersion() + 1 : version);
        }
        return sender(operator, known.get());
    }

    /**
     * Returns the identity with which to send requests for the selected extent manager, and throws if it is not
     * registered.
     */
    Sender require(final BlockingOperator operator) {
        return sender(
                operator,
                find(operator)
                        .orElseThrow(() -> new ToolException("no extent manager " + em
                                + "; list them with 'stowage em list' and choose one with --em")));
    }

    private Sender sender(final BlockingOperator operator, final EmRow known) {
        if (version != null) {
            return new Sender(em, known.incarnation(), version);
        }
        final long open = new ManagerQueries(operator)
                .reservations(em).stream()
                        .mapToLong(ReservationRow::version)
                        .max()
                        .orElse(known.lastVersion() + 1);
        return new Sender(em, known.incarnation(), open);
    }

    private Optional<EmRow> find(final BlockingOperator operator) {
        return operator.ems().stream().filter(row -> row.em() == em).findFirst();
    }
}
