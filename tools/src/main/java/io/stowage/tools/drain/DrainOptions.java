package io.stowage.tools.drain;

import picocli.CommandLine.Option;

/** The options of commands that empty chunks. A mixin. */
public final class DrainOptions {
    @Option(names = "--no-wait", description = "Start it, say what it waits for, and end. Run it again to go on.")
    private boolean noWait;

    @Option(names = "--force", description = "Start it though the other chunks cannot take all that leaves.")
    private boolean force;

    @Option(
            names = "--dry-run",
            description =
                    "Only show whether it can be done, what it takes, and how far it is. Ends with 4 if it cannot.")
    private boolean dryRun;

    /** For a command that has options of its own. */
    public static DrainOptions waiting(final boolean isForced, final boolean isDryRun) {
        final DrainOptions options = new DrainOptions();
        options.force = isForced;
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
}
