package io.stowage.client;

import io.stowage.codecs.wire.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The members of a cluster as a connection string names them: {@code cluster:0=host0:5710,1=host1:5710,2=host2:5710}. Host names
 * are looked up by the media driver, again and again, so that a member may move to another machine.
 *
 * @param members in the order told; at least one.
 */
record ClusterMembers(List<Member> members) {
    /** What a connection string of a cluster begins with. */
    static final String PREFIX = "cluster:";

    /** How a connection string looks, for messages. */
    static final String EXAMPLE = "cluster:0=host0:5710,1=host1:5710,2=host2:5710";

    /**
     * Where a member takes commands.
     *
     * @param id   number of the member in the cluster.
     * @param host name or address; IPv6 in brackets.
     * @param port UDP.
     */
    record Member(int id, String host, int port) {
        String endpoint() {
            return host + ':' + port;
        }
    }

    /** Whether a channel means a cluster. */
    static boolean isMeantBy(final String channel) {
        return channel.startsWith(PREFIX);
    }

    /**
     * Reads a connection string.
     *
     * @throws StowageException naming what is wrong with it.
     */
    static ClusterMembers parse(final String channel) {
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

    /** The members as Aeron Cluster wants them told. */
    String ingressEndpoints() {
        return members.stream()
                .map(member -> member.id + "=" + member.endpoint())
                .collect(Collectors.joining(","));
    }

    /** One of them alone, as Aeron Cluster wants it told; counted from 0, beyond the last from the first again. */
    String ingressEndpoint(final int index) {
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

    /** Negative if it is none. */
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
