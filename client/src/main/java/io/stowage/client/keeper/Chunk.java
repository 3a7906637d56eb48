package io.stowage.client.keeper;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;

/**
 * A disk with its daemon, as the server told last.
 *
 * @param id         by which tables know it.
 * @param ip         at which its daemon serves data.
 * @param port       the same.
 * @param health     whether it keeps alive.
 * @param adminState whether it is to stay.
 * @param isolation  why it gets nothing new though it is alive.
 */
public record Chunk(int id, String ip, int port, Health health, AdminState adminState, Isolation isolation) {
    /** {@return whether its daemon keeps alive} */
    public boolean isAlive() {
        return health == Health.HEALTHY || health == Health.WARNING;
    }

    /** {@return whether its segments count as missing} */
    public boolean isLost() {
        return health == Health.LOST || adminState == AdminState.REMOVED;
    }

    /** {@return whether its segments are to move away} */
    public boolean isLeaving() {
        return adminState == AdminState.REMOVING;
    }
}
