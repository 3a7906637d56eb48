package io.stowage.sim.protocol;

import io.stowage.client.space.ExtentState;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.sim.simulation.Connection;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.World;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An extent manager process that keeps running, unaware that another process with the same incarnation has replaced it.
 * It sends reports over its old session, and releases whatever it is granted.
 */
final class SupersededProcess implements ManagerListener {
    private static final long LIFE_NS = 3_000_000_000L;

    private final World world;
    private final Network network;
    private final ManagerProtocol protocol;
    private final Connection connection;
    private final long endsAtNs;

    SupersededProcess(
            final World world, final Network network, final ManagerProtocol protocol, final Connection connection) {
        this.world = world;
        this.network = network;
        this.protocol = protocol;
        this.connection = connection;
        endsAtNs = world.nowNs() + LIFE_NS;
        protocol.reportSpace();
    }

    Connection connection() {
        return connection;
    }

    /**
     * Polls the replaced process and returns false, or disconnects it and returns true if the server has rejected it,
     * its session is lost, or its three-second lifetime is over.
     */
    boolean poll() {
        final boolean isOver = world.nowNs() >= endsAtNs
                || protocol.state() == ExtentState.STOPPED
                || connection.isCut()
                || connection.isClosed();
        if (isOver) {
            end();
        } else {
            protocol.poll(world.nowNs());
        }
        return isOver;
    }

    void end() {
        if (protocol.state() == ExtentState.STOPPED) {
            world.seen.add("superseded process stopped");
        }
        network.cut(connection);
        protocol.onDisconnected();
    }

    boolean onFrame(final byte[] frame) {
        return protocol.onFrame(new UnsafeBuffer(frame), 0, frame.length, world.nowNs());
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        return ReserveAction.ABANDON;
    }
}
