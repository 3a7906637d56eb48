package io.stowage.client.keeper;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;

/**
 * A disk with its storage daemon, as last reported by the server.
 *
 * @param id the id by which extent tables refer to the chunk.
 * @param ip the address at which the daemon serves data.
 * @param port the port at which the daemon serves data.
 * @param health whether the daemon sends keepalives and reports errors.
 * @param adminState whether the chunk is in use, being removed or removed.
 * @param isolation why the chunk receives no new segments although it is alive.
 */
public record Chunk(int id, String ip, int port, Health health, AdminState adminState, Isolation isolation) {
    /** {@return whether the chunk's daemon is sending keepalives: its health is HEALTHY or WARNING} */
    public boolean isAlive() {
        return health == Health.HEALTHY || health == Health.WARNING;
    }

    /** {@return whether the chunk is LOST or REMOVED, so that its segments count as missing} */
    public boolean isLost() {
        return health == Health.LOST || adminState == AdminState.REMOVED;
    }

    /** {@return whether the chunk is being drained: its administrative state is REMOVING} */
    public boolean isLeaving() {
        return adminState == AdminState.REMOVING;
    }
}
