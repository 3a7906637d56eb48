package io.stowage.system.upgrade;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import io.stowage.system.standalone.CrashCampaign;
import io.stowage.system.standalone.Fault;
import io.stowage.system.standalone.FaultCounts;
import io.stowage.tools.Cli;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Repeatedly kills a server under load, and restarts it alternately with a released version and with this build at a
 * held feature level. In the last quarter of the rounds, this build runs without the hold, which makes the upgrade
 * permanent.
 */
public final class ServerUpgrade {
    private static final int FINAL_PHASE_DIVISOR = 4;

    private final Versions versions;
    private final int kills;

    private ServerUpgrade(final Versions versions, final int kills) {
        this.versions = versions;
        this.kills = kills;
    }

    /**
     * Kills a server {@code kills} times, switching between the released and the current build. After each restart it
     * must hold every acknowledged reservation. At the end the feature level has risen, and the released build must
     * refuse the data directory.
     */
    public static FaultCounts run(
            final Fault fault,
            final Versions versions,
            final int kills,
            final long seed,
            final Consumer<String> progress) {
        final FaultCounts counts = new CrashCampaign(
                        fault, "process", seed, progress, new ServerUpgrade(versions, kills)::program)
                .run(kills);
        raiseLevel(versions.current(), fault.directory());
        versions.requireRollbackRefused(fault.directory());
        return counts;
    }

    /** A server watches for outdated clients before it raises the level, and a round may be shorter than that. */
    private static void raiseLevel(final Program current, final Path directory) {
        try (ServerProcess server = ServerProcess.serve(current.small("session.timeout=10s"), directory, 0)) {
            server.awaitServing();
            final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
            while (level(directory) < FeatureLevel.NEWEST) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new AssertionError("the feature level does not rise: " + server.outputSoFar());
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
            server.stop();
        }
    }

    private static int level(final Path directory) {
        return Cli.run("status", "--json", "--timeout=60", "--dir=" + directory)
                .json()
                .get("level")
                .intValue();
    }

    private Program program(final int round) {
        if (round > kills - kills / FINAL_PHASE_DIVISOR) {
            return versions.current();
        }
        // The release creates the directory, as before a real upgrade.
        return round > 0 && round % 2 == 0 ? versions.held() : versions.released();
    }
}
