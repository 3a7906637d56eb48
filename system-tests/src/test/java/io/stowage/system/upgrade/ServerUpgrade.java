package io.stowage.system.upgrade;

import io.stowage.system.fixture.Program;
import io.stowage.system.standalone.Campaign;
import io.stowage.system.standalone.Fault;
import io.stowage.system.standalone.FaultCounts;
import java.util.function.Consumer;

/**
 * A server that is killed under load and started again by the other program: the released one, this build, and back as long as that is
 * held; in the last quarter by this build for good.
 */
public final class ServerUpgrade {
    private static final int PART_FOR_GOOD = 4;

    private final Versions versions;
    private final int kills;

    private ServerUpgrade(final Versions versions, final int kills) {
        this.versions = versions;
        this.kills = kills;
    }

    /** After each start the server must hold what was acknowledged before it; in the end the released program must refuse its directory. */
    public static FaultCounts run(
            final Fault fault,
            final Versions versions,
            final int kills,
            final long seed,
            final Consumer<String> progress) {
        final FaultCounts counts =
                new Campaign(fault, "process", seed, progress, new ServerUpgrade(versions, kills)::program).run(kills);
        versions.requireNoWayBack(fault.directory());
        return counts;
    }

    private Program program(final int round) {
        if (round > kills - kills / PART_FOR_GOOD) {
            return versions.present();
        }
        return round % 2 == 0 ? versions.held() : versions.released();
    }
}
