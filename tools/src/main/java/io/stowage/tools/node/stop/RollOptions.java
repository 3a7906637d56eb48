package io.stowage.tools.node.stop;

import io.stowage.tools.connect.OptionConverters;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A picocli mixin with the command and timeouts that a rolling restart applies to each group. */
final class RollOptions {
    @Option(
            names = "--run",
            paramLabel = "COMMAND",
            description = "Shell command that reboots one group. Its environment has ROLL_GROUP, and ROLL_NODES,"
                    + " ROLL_ADDRESSES and ROLL_NODE_IDS as lists separated by spaces.")
    private String command = "";

    @Option(
            names = "--wait-for",
            paramLabel = "reboot|restart|keepalive",
            description = "What shows that a chunk is back: its node has rebooted, its daemon has restarted, or it has"
                    + " sent any keepalive after the command. Default: reboot.")
    private RollWaits.Evidence evidence = RollWaits.Evidence.REBOOT;

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            converter = OptionConverters.Minutes.class,
            description = "How long the lock and maintenance remain after a roll fails or is killed. Default: 30m.")
    private double holdMinutes = 30;

    @Option(
            names = "--run-timeout",
            paramLabel = "TIME",
            converter = OptionConverters.Minutes.class,
            description = "Terminate the command and stop if it runs longer for one group. Default: 1h.")
    private double runMinutes = 60;

    @Option(
            names = "--wait-timeout",
            paramLabel = "TIME",
            converter = OptionConverters.Minutes.class,
            description = "Maximum time for each wait: for the stop check, for chunks, or for repairs. Default: 1h.")
    private double waitMinutes = 60;

    private long holdMs;

    void check(final CommandSpec spec, final boolean needsCommand) {
        holdMs = StopSession.holdMs(spec, holdMinutes);
        if (needsCommand && command.isBlank()) {
            throw new ParameterException(spec.commandLine(), "add --run COMMAND, or --dry-run");
        } else if (runMs() <= 0 || waitMs() <= 0) {
            throw new ParameterException(spec.commandLine(), "--run-timeout and --wait-timeout must be above 0");
        }
    }

    String command() {
        return command;
    }

    RollWaits.Evidence evidence() {
        return evidence;
    }

    long holdMs() {
        return holdMs;
    }

    long runMs() {
        return Math.round(runMinutes * TimeUnit.MINUTES.toMillis(1));
    }

    long waitMs() {
        return Math.round(waitMinutes * TimeUnit.MINUTES.toMillis(1));
    }
}
