package io.stowage.client;

import io.aeron.ChannelUri;
import io.stowage.client.frame.CommandIdentity;

/** What a channel means: a standalone server, a door for datagrams or TLS, or a cluster. */
public final class ServerChannel {
    private ServerChannel() {}

    /**
     * Whether a channel names the members of a cluster, rightly or not.
     *
     * @param channel of a {@link SessionContext}.
     * @return true if it begins with {@code cluster:}.
     */
    public static boolean isCluster(final String channel) {
        return ClusterMembers.isMeantBy(channel);
    }

    /**
     * Whether a channel names a server's door for datagrams, which chunks may use in place of a stream.
     *
     * @param channel of a {@link SessionContext}.
     * @return true if it begins with {@code datagram:}.
     */
    public static boolean isDatagram(final String channel) {
        return DoorChannel.DATAGRAM.isMeantBy(channel);
    }

    /**
     * Whether a channel names the door for TLS of a server, or those of the members of a cluster.
     *
     * @param channel of a {@link SessionContext}.
     * @return true if it begins with {@code tls:}.
     */
    public static boolean isTls(final String channel) {
        return DoorChannel.TLS.isMeantBy(channel);
    }

    /**
     * Refuses a channel that is neither an Aeron channel nor names the members of a cluster. Looks up no names.
     *
     * @param channel of a {@link SessionContext}.
     * @throws StowageException saying what is wrong with it, with an example.
     */
    public static void check(final String channel) {
        if (isCluster(channel)) {
            ClusterMembers.parse(channel);
            return;
        }
        if (isDatagram(channel)) {
            DoorChannel.DATAGRAM.parse(channel);
            return;
        }
        if (isTls(channel)) {
            DoorChannel.TLS.parse(channel);
            return;
        }
        try {
            ChannelUri.parse(channel);
        } catch (final IllegalArgumentException malformed) {
            throw new StowageException("'" + channel
                    + "' is not an Aeron channel; write aeron:ipc or aeron:udp?endpoint=host:5707, or "
                    + ClusterMembers.EXAMPLE);
        }
    }

    /** Starts to open a session there. */
    static TransportConnect connect(
            final SessionContext context, final CommandIdentity identity, final Deadline deadline) {
        if (isDatagram(context.channel())) {
            return new DatagramTransportConnect(context, identity, deadline);
        }
        if (isTls(context.channel())) {
            return new TlsTransportConnect(context, identity, deadline);
        }
        return isCluster(context.channel())
                ? new ClusterTransportConnect(context, ClusterMembers.parse(context.channel()), identity, deadline)
                : new DirectTransportConnect(context, identity, deadline);
    }
}
