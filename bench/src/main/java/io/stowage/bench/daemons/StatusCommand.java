package io.stowage.bench.daemons;

import io.stowage.bench.harness.Child;
import java.nio.file.Path;
import java.util.List;

/** {@code stowage status} over TLS, as the launcher starts it without a class cache. */
final class StatusCommand {
    private static final long BUILD_SECONDS = 1_200;
    private static final long STATUS_SECONDS = 300;

    private final String launcher;

    StatusCommand(final Path launcher) {
        this.launcher = launcher.toAbsolutePath().toString();
    }

    /** Builds the command if it is missing or out of date. Starting a benchmark builds only the benchmarks. */
    void build() {
        Child.run(BUILD_SECONDS, List.of(launcher, "--version"));
    }

    /** Runs the command that {@link #build} has built, and returns its duration. */
    long timeMs(final FleetServer fleet, final Path secrets) {
        final ProcessBuilder command = new ProcessBuilder(
                launcher,
                "status",
                "--tls",
                "--connect=" + fleet.sessionChannel().substring("tls:".length()),
                "--tls-ca=" + secrets.resolveSibling("tls.crt"),
                "--secrets=" + secrets);
        command.environment().put("STOWAGE_BUILD", "off");
        // The launcher would create a missing cache in the background, and so disturb the next measurement.
        command.environment().put("STOWAGE_CACHE", "off");
        final long beginNs = System.nanoTime();
        Child.run(STATUS_SECONDS, command);
        return (System.nanoTime() - beginNs) / 1_000_000;
    }
}
