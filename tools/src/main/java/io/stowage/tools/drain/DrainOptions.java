package io.stowage.tools.drain;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A picocli mixin with the options of the commands that drain chunks. */
public final class DrainOptions {
    @Option(
            names = "--no-wait",
            description = "Start, print what is pending, and exit. Run the command again to continue.")
    private boolean noWait;

    @Option(names = "--force", description = "Start even if the other chunks lack the free space.")
    private boolean force;

    @Mixin
    private UnexplainedOption unexplained = new UnexplainedOption();

    @Option(
            names = "--dry-run",
            description = "Only show feasibility, cost and progress. Exits with 4 if removal is not possible.")
    private boolean dryRun;

    /**
     * Creates options that wait for the drain, for a command that declares its own flags instead of using this mixin.
     */
    public static DrainOptions waiting(
            final boolean isForced, final boolean isDryRun, final UnexplainedOption unexplained) {
        final DrainOptions options = new DrainOptions();
        options.force = isForced;
        options.unexplained = unexplained;
        options.dryRun = isDryRun;
        return options;
    }

    public boolean isDryRun() {
        return dryRun;
    }

    boolean waits() {
        return !noWait;
    }

    boolean isForced() {
        return force;
    }

    boolean ignoresUnexplained() {
        return unexplained.isIgnored();
    }
}
