package io.stowage.system.upgrade;

import io.stowage.system.fixture.Program;
import io.stowage.system.standalone.CrashCampaign;
import io.stowage.system.standalone.Fault;
import io.stowage.system.standalone.FaultCounts;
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
        versions.requireRollbackRefused(fault.directory());
        return counts;
    }

    private Program program(final int round) {
        if (round > kills - kills / FINAL_PHASE_DIVISOR) {
            return versions.current();
        }
        return round % 2 == 0 ? versions.held() : versions.released();
    }
}
