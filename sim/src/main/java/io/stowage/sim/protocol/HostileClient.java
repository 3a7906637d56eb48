package io.stowage.sim.protocol;

import io.stowage.sim.simulation.SimulatedChunk;
import io.stowage.sim.simulation.SimulatedFleet;
import io.stowage.sim.simulation.World;
import java.util.List;

/** Sends invalid commands to the simulated server, which must refuse each one without changing its state. */
final class HostileClient {
    private final World world;
    private final SimulatedServer server;
    private final SimulatedFleet fleet;
    private final List<SimulatedExtentManager> ems;
    private final HostileFrames frames;
    private final StaleRequests stale = new StaleRequests();

    HostileClient(
            final World world,
            final SimulatedServer server,
            final SimulatedFleet fleet,
            final List<SimulatedExtentManager> ems) {
        this.world = world;
        this.server = server;
        this.fleet = fleet;
        this.ems = ems;
        frames = new HostileFrames(world);
    }

    /** Sends a randomly chosen kind of invalid command, and checks that the server refuses it. */
    void attack() {
        final SimulatedExtentManager em = ems.get(world.below(ems.size()));
        final SimulatedChunk chunk = fleet.any();
        switch (world.below(12)) {
            case 0 -> attack("hostile reservation", frames.reservation(em.id(), em.incarnation()));
            case 1 -> attack("hostile delta", frames.delta(em.id(), em.incarnation(), chunk.id()));
            case 2 -> attack("hostile give-back", frames.release(em.id(), em.incarnation(), chunk.id()));
            case 3 -> attack("hostile report", frames.report(em.id(), em.incarnation()));
            case 4 -> attack("hostile keepalive", frames.keepAlive(chunk.id(), chunk.incarnation()));
            case 5 -> attack("hostile setting", frames.setting());
            case 6 -> attack("hostile reposition", frames.reposition(em.id(), em.incarnation(), chunk.id()));
            case 10 -> attack("hostile spread report", frames.spreadReport(em.id(), em.incarnation()));
            case 11 -> attack("hostile stop check", frames.stopCheck());
            case 7, 8 -> attackWithStaleVersion(em);
            default -> {
                world.faults.add("broken frame");
                server.expectMalformed(frames.malformed(em.id(), em.incarnation()));
            }
        }
    }

    /** Returns the builder of requests that carry an outdated space report version. */
    StaleRequests stale() {
        return stale;
    }

    private void attackWithStaleVersion(final SimulatedExtentManager em) {
        if (stale.hasStaleVersion(em.id())) {
            attack("stale reservation", stale.reservation(em.id(), em.incarnation()));
            attack("stale report", stale.report(em.id(), em.incarnation()));
        }
    }

    private void attack(final String kind, final byte[] frame) {
        world.faults.add(kind);
        server.expectRefused(frame);
    }
}
