package io.stowage.sim.safety;

import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.World;
import java.util.concurrent.TimeUnit;

/**
 * Decides when the server must have learned of a change that made an extent less safe: after three round trips, if the
 * network works.
 */
final class ReportDeadline {
    /**
     * The longest time for three round trips on the reliable network. Each way, a frame takes at most 80 ms and waits
     * at most one step of 100 ms for its receiver.
     */
    private static final long ROUND_TRIPS_NS = TimeUnit.MILLISECONDS.toNanos(3 * 2 * 180);

    /**
     * How long the network must have been reliable before reports are expected on time. This exceeds any frame delay,
     * and the timeout for a lost frame.
     */
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(7);

    private final World world;
    private final Network network;

    ReportDeadline(final World world, final Network network) {
        this.world = world;
        this.network = network;
    }

    /**
     * Returns whether the server must know of the extent's latest change by now: it is over three round trips old, and
     * the extent manager has had a reliable connection for several seconds.
     */
    boolean isDue(final ExtentApplication em, final ExtentRecord extent) {
        return world.nowNs() - extent.changedNs() > ROUND_TRIPS_NS && isInformed(em);
    }

    /**
     * Returns whether the network has been reliable for the last seven seconds, and the extent manager's session open
     * for about three, so that it and the server have had time to learn each other's state.
     */
    boolean isInformed(final ExtentApplication em) {
        return network.isReliableSince(world.nowNs() - RECOVERY_NS)
                && em.isConnectedSince(world.nowNs() - 3 * ROUND_TRIPS_NS);
    }
}
