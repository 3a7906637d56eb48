package io.stowage.tools.node.stop;

import io.stowage.tools.drain.UnexplainedOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A picocli mixin with the options that leave a condition out of a stop check. */
final class StopWaivers {
    @Mixin
    private UnexplainedOption unexplained = new UnexplainedOption();

    @Option(
            names = "--allow-blocked-writes",
            description =
                    "Approve the stop even if extents fall below their write quorum. Their writes then wait or fail.")
    private boolean allowsBlockedWrites;

    boolean ignoresUnexplained() {
        return unexplained.isIgnored();
    }

    boolean allowsBlockedWrites() {
        return allowsBlockedWrites;
    }
}
