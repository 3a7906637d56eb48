package io.stowage.client.internal.address;

import io.stowage.client.StowageException;
import io.stowage.codecs.wire.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The members of a cluster, parsed from a connection string such as
 * {@code cluster:0=host0:5710,1=host1:5710,2=host2:5710}. The media driver resolves host names repeatedly, so a member
 * may move to another machine.
 *
 * @param members the members in the order given; at least one.
 */
@SuppressWarnings("doclint:missing")
public record ClusterMembers(List<Member> members) {
    /** The prefix of a cluster's connection string. */
    static final String PREFIX = "cluster:";

    /** A sample connection string for error messages. */
    public static final String EXAMPLE = "cluster:0=host0:5710,1=host1:5710,2=host2:5710";

    /**
     * The address at which a member accepts commands.
     *
     * @param id the member's id in the cluster.
     * @param host a name or an address; IPv6 addresses are in brackets.
     * @param port the UDP port.
     */
    public record Member(int id, String host, int port) {
        public String endpoint() {
            return host + ':' + port;
        }
    }

    /** Returns whether a channel starts with the cluster prefix. */
    public static boolean matches(final String channel) {
        return channel.startsWith(PREFIX);
    }

    /**
     * Parses a connection string.
     *
     * @throws StowageException if it is malformed.
     */
    public static ClusterMembers parse(final String channel) {
        final List<Member> members = new ArrayList<>();
        for (final String text : channel.substring(PREFIX.length()).split(",", -1)) {
            final Member member = member(channel, text.strip());
            for (final Member other : members) {
                if (other.id == member.id) {
                    throw malformed(channel, "two members have the id " + member.id);
                }
                if (other.endpoint().equals(member.endpoint())) {
                    throw malformed(channel, "two members are at " + member.endpoint());
                }
            }
            members.add(member);
        }
        return new ClusterMembers(List.copyOf(members));
    }

    /** Returns all members in Aeron Cluster's {@code ingressEndpoints} format. */
    public String ingressEndpoints() {
        return members.stream()
                .map(member -> member.id + "=" + member.endpoint())
                .collect(Collectors.joining(","));
    }

    /**
     * Returns one member as {@code id=host:port}. {@code index} is its position in the member list, modulo the list's
     * size.
     */
    public String ingressEndpoint(final int index) {
        final Member member = members.get(index % members.size());
        return member.id + "=" + member.endpoint();
    }

    private static Member member(final String channel, final String text) {
        final int equals = text.indexOf('=');
        if (equals < 0) {
            throw malformed(channel, text.isEmpty() ? "a member is missing" : "'" + text + "' has no id");
        }
        final int id = id(text.substring(0, equals));
        if (id < 0) {
            throw malformed(channel, "'" + text + "' has an id that is not a non-negative integer");
        }
        try {
            final HostPort endpoint = HostPort.parse(text.substring(equals + 1));
            return new Member(id, HostPort.bracketed(endpoint.host()), endpoint.port());
        } catch (final IllegalArgumentException e) {
            throw malformed(channel, "'" + text + "' " + e.getMessage());
        }
    }

    /** Parses a member id; returns a negative value if the text is not a valid id. */
    private static int id(final String text) {
        try {
            return Integer.parseInt(text);
        } catch (final NumberFormatException notANumber) {
            return -1;
        }
    }

    private static StowageException malformed(final String channel, final String what) {
        return new StowageException(
                "'" + channel + "' does not name a cluster: " + what + "; write it like " + EXAMPLE);
    }
}
