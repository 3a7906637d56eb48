package io.stowage.tools.cluster;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Outcome;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.connect.ClientCommand;
import io.stowage.tools.connect.OptionConverters;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stowage cluster transfer-leader}: makes the leader step down, and waits until another member is elected. */
@Command(
        name = "transfer-leader",
        description = {
            "Make the leader step down, and wait for a new leader.",
            "The other members elect the new leader; it cannot be chosen. Aeron sessions continue, and TLS clients reconnect."
        })
final class ClusterTransferLeader extends ClientCommand {
    private static final int STANDALONE = -1;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            converter = OptionConverters.WholeSeconds.class,
            description = "How long to wait for a new leader. Default: 60.")
    private int waitSeconds = 60;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ClusterTransferLeader() {}

    @Override
    protected void check() {
        if (waitSeconds <= 0) {
            throw new ParameterException(spec().commandLine(), "--wait must be above 0 seconds, not " + waitSeconds);
        }
    }

    @Override
    protected int run(final BlockingOperator operator) {
        final int from = operator.leaderMember();
        if (from == STANDALONE) {
            throw new ToolException(
                    "this is a standalone server, so no other member can lead; connect to a cluster with --connect"
                            + " cluster:0=HOST:PORT,1=HOST:PORT,2=HOST:PORT");
        }
        final long begunNs = System.nanoTime();
        final boolean isConfirmed = requestStepDown(operator, from);
        final int to = awaitNewLeader(operator, from, begunNs, isConfirmed);
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs);
        terminal()
                .line(
                        json
                                ? Json.line(Json.object("from", from, "to", to, "milliseconds", tookMs))
                                : "member " + to + " leads instead of member " + from + ", after " + tookMs
                                        + " ms; the others elected it");
        return ExitCode.OK;
    }

    /**
     * Asks the leader, member {@code from}, to step down. Returns true if it confirms, and false if the reply is lost,
     * as when the leader closes its connections first. Throws if it refuses, or still leads and the request could not
     * be sent.
     */
    private static boolean requestStepDown(final BlockingOperator operator, final int from) {
        final MutableLong correlationId = new MutableLong();
        final Outcome answer;
        try {
            answer = operator.command(() -> {
                correlationId.set(operator.client().handOver(from));
                return correlationId.get();
            });
        } catch (final StowageException noAnswer) {
            if (correlationId.get() <= 0 && operator.leaderMember() == from) {
                throw noAnswer;
            }
            return false;
        }
        if (!answer.isOk()) {
            throw new ToolException("member " + from + " remains the leader, " + answer.text());
        }
        return true;
    }

    private int awaitNewLeader(
            final BlockingOperator operator, final int from, final long begunNs, final boolean isConfirmed) {
        final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
        while (operator.leaderMember() == from) {
            if (System.nanoTime() - begunNs > TimeUnit.SECONDS.toNanos(waitSeconds)) {
                throw new ToolException("member " + from + (isConfirmed ? " stepped down, but" : " did not reply, and")
                        + " no new leader was seen within " + waitSeconds + " s; check 'stowage cluster status'");
            }
            idle.idle(operator.poll());
        }
        return operator.leaderMember();
    }
}
