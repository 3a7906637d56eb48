package io.stowage.client.internal.address;

import io.aeron.ChannelUri;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;

/**
 * Classifies and validates connection strings (channels): an Aeron channel to a standalone server, a datagram or TLS
 * endpoint, or the members of a cluster.
 */
public final class ServerChannel {
    private ServerChannel() {}

    /**
     * Returns whether a channel uses Aeron Cluster. Does not validate the member list.
     *
     * @param channel the channel of a {@link SessionContext}.
     * @return true if it begins with {@code cluster:}.
     */
    public static boolean isCluster(final String channel) {
        return ClusterMembers.matches(channel);
    }

    /**
     * Returns whether a channel uses plain UDP datagrams, which chunks may use instead of an Aeron stream.
     *
     * @param channel the channel of a {@link SessionContext}.
     * @return true if it begins with {@code datagram:}.
     */
    public static boolean isDatagram(final String channel) {
        return EndpointChannel.DATAGRAM.matches(channel);
    }

    /**
     * Returns whether a channel uses TLS, to a single server or to the members of a cluster.
     *
     * @param channel the channel of a {@link SessionContext}.
     * @return true if it begins with {@code tls:}.
     */
    public static boolean isTls(final String channel) {
        return EndpointChannel.TLS.matches(channel);
    }

    /**
     * Validates the syntax of an Aeron, cluster, datagram or TLS channel, without resolving host names.
     *
     * @param channel the channel of a {@link SessionContext}.
     * @throws StowageException if the channel is malformed; the message includes a correct example.
     */
    public static void check(final String channel) {
        if (isCluster(channel)) {
            ClusterMembers.parse(channel);
            return;
        }
        if (isDatagram(channel)) {
            EndpointChannel.DATAGRAM.parse(channel);
            return;
        }
        if (isTls(channel)) {
            EndpointChannel.TLS.parse(channel);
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
}
