package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.StopRequest;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code stowage node unlock}: releases or breaks the lock that lets only one operator at a time stop nodes, and ends
 * the maintenance that it keeps them in.
 */
@Command(
        name = "unlock",
        description = "Release the stop lock of 'may-stop --hold' or 'roll', and end the maintenance that it holds.")
public final class Unlock extends ActionCommand {
    @Parameters(
            paramLabel = "ID",
            arity = "0..1",
            description = "Lock id, as printed by the command that took the lock.")
    private @Nullable String id;

    @Option(
            names = "--force",
            description =
                    "Break the lock regardless of its holder, for example after a killed command. This stops a running roll.")
    private boolean isForced;

    /** Returns the current lock, and throws unless it has the given ID. */
    static StopLock find(final Optional<StopLock> lock, final String id) {
        return lock.filter(held -> StopSession.id(held.owner()).equalsIgnoreCase(id.strip()))
                .orElseThrow(() -> new ToolException("lock " + id + " has ended, or never existed; "
                        + lock.map(StopSession::describe).orElse("the stop lock is free")));
    }

    @Override
    protected int run(final BlockingOperator operator) {
        FeatureLevelChecks.require(operator, FeatureLevel.V0_4, "the stop lock");
        final Optional<StopLock> held = operator.safety().stopLock();
        if (held.isEmpty()) {
            final Outcome nothing = new Outcome(
                    ResultCode.OK, Reason.NONE, 0, 0, operator.status().position());
            return printOutcome(nothing, "the stop lock is free", "released", false, "holder", "");
        } else if (id == null && !isForced) {
            throw new ToolException(StopSession.describe(held.orElseThrow())
                    + "; specify its id, or break it with --force if its holder is gone");
        }
        final StopLock lock = id == null ? held.orElseThrow() : find(held, id);
        return printOutcome(
                operator.safety().checkStop(StopRequest.release(lock.owner())).outcome(),
                "released the stop lock of '" + lock.holder() + "'"
                        + (lock.nodes() == 0 ? "" : " and its hold on " + Text.count(lock.nodes(), "node")),
                "released",
                true,
                "holder",
                lock.holder());
    }
}
