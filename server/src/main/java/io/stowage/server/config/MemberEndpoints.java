package io.stowage.server.config;

import io.stowage.codecs.wire.HostPort;
import io.stowage.server.lifecycle.ServerException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The addresses of a cluster's members, written as {@code 0=host0:5710,1=host1:5710,2=host2:5710}. All members and
 * clients use the same text. Each member uses six consecutive ports: {@link #PORTS} for Aeron, then one for datagrams.
 *
 * @param members the members, sorted by ID.
 */
public record MemberEndpoints(List<Member> members) {
    /**
     * The number of consecutive UDP ports that a member uses: ingress, consensus, log, catch-up and archive, in this
     * order.
     */
    public static final int PORTS = 5;

    /** The port value of a member that has no datagram listener. */
    public static final int NO_DATAGRAMS = -1;

    /** The default base port of a member. */
    public static final int DEFAULT_PORT = 5_710;

    private static final int CONSENSUS = 1;
    private static final int LOG = 2;
    private static final int CATCH_UP = 3;
    private static final int ARCHIVE = 4;
    private static final String EXAMPLE = "write them like 0=host0:5710,1=host1:5710,2=host2:5710";

    /**
     * The address of one member.
     *
     * @param id the member ID, at least 0.
     * @param host a name or IP address; a name is resolved again when the member moves.
     * @param port the base port, which is also the ingress port.
     */
    public record Member(int id, String host, int port) {
        /** Returns the {@code host:port} to which clients connect. */
        public String ingress() {
            return endpoint(0);
        }

        /** Returns the {@code host:port} of the consensus module, used by other members and backups. */
        public String consensus() {
            return endpoint(CONSENSUS);
        }

        /** Returns the port of {@link #consensus}. */
        public int consensusPort() {
            return port + CONSENSUS;
        }

        /** Returns the {@code host:port} of the archive, used by other members and backups. */
        public String archive() {
            return endpoint(ARCHIVE);
        }

        /** Returns the port of {@link #archive}. */
        public int archivePort() {
            return port + ARCHIVE;
        }

        private String endpoint(final int offset) {
            return host + ':' + (port + offset);
        }

        /** Formats the ID and endpoints as an entry of Aeron Cluster's member list. */
        private String forAeron() {
            return id + "," + ingress() + ',' + consensus() + ',' + endpoint(LOG) + ',' + endpoint(CATCH_UP) + ','
                    + archive();
        }

        private boolean overlaps(final Member other) {
            return host.equalsIgnoreCase(other.host) && Math.abs(port - other.port) < PORTS;
        }
    }

    /** Stores an immutable copy of the member list. */
    public MemberEndpoints {
        members = List.copyOf(members);
    }

    /**
     * Parses a member list.
     *
     * @throws ServerException if it is malformed, or two members share an ID or a port.
     */
    public static MemberEndpoints parse(final String text) {
        final List<Member> members = new ArrayList<>();
        for (final String part : text.split(",", -1)) {
            final Member member = member(part.trim(), text);
            for (final Member other : members) {
                if (other.id == member.id) {
                    throw new ServerException(
                            "member " + member.id + " is named twice in '" + text + "'; give each its own id");
                }
                if (other.overlaps(member)) {
                    throw sharedPorts(other, member);
                }
            }
            members.add(member);
        }
        members.sort(Comparator.comparingInt(Member::id));
        return new MemberEndpoints(members);
    }

    /**
     * Parses the member list of a new cluster. Unlike {@link #parse}, which must accept the list of any running cluster,
     * it recognises different spellings of one address. It does not resolve names, which may not exist yet.
     */
    public static MemberEndpoints parseNew(final String text) {
        final MemberEndpoints all = parse(text);
        for (final Member one : all.members) {
            for (final Member other : all.members) {
                if (!one.host.equalsIgnoreCase(other.host)
                        && canonical(one.host).equals(canonical(other.host))
                        && Math.abs(one.port - other.port) <= PORTS) {
                    throw sharedPorts(one, other);
                }
            }
        }
        return all;
    }

    private static String canonical(final String host) {
        final String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        try {
            return (name.equals("localhost") ? InetAddress.getLoopbackAddress() : InetAddress.ofLiteral(name))
                    .getHostAddress();
        } catch (final IllegalArgumentException notAnAddress) {
            return name;
        }
    }

    private static ServerException sharedPorts(final Member one, final Member other) {
        return new ServerException("members " + one.id + " and " + other.id + " share ports of " + other.host
                + ": each takes " + (PORTS + 1) + " from its base port; leave at least that many between them");
    }

    private static Member member(final String part, final String text) {
        final int equals = part.indexOf('=');
        if (equals <= 0) {
            throw notAMember(part, text, "has no id");
        }
        final HostPort endpoint;
        try {
            endpoint = HostPort.parse(part.substring(equals + 1));
        } catch (final IllegalArgumentException e) {
            throw notAMember(part, text, String.valueOf(e.getMessage()));
        }
        final int id = number(part.substring(0, equals), 0, Integer.MAX_VALUE, "id", text);
        final int port = number(Integer.toString(endpoint.port()), 1, HostPort.MAX_PORT - PORTS + 1, "port", text);
        return new Member(id, HostPort.bracketed(endpoint.host()), port);
    }

    private static ServerException notAMember(final String part, final String text, final String cause) {
        return new ServerException(
                "'" + part + "' in the members '" + text + "' is not ID=HOST:PORT: it " + cause + "; " + EXAMPLE);
    }

    private static int number(
            final String digits, final int least, final int most, final String what, final String text) {
        try {
            final int value = Integer.parseInt(digits);
            if (value >= least && value <= most) {
                return value;
            }
        } catch (final NumberFormatException notANumber) {
            // Reported below, like a number that is out of range.
        }
        throw new ServerException("'" + digits + "' in the members '" + text + "' is not a valid " + what + " from "
                + least + " to " + most + "; " + EXAMPLE);
    }

    /**
     * Returns the member with the given ID.
     *
     * @throws ServerException if there is none.
     */
    public Member member(final int id) {
        for (final Member member : members) {
            if (member.id == id) {
                return member;
            }
        }
        throw new ServerException("there is no member " + id + " among " + this + "; correct the id, or the members");
    }

    /** Returns a member's zero-based index in the list, or -1 if the ID is unknown. */
    public int indexOf(final int id) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).id == id) {
                return i;
            }
        }
        return -1;
    }

    public List<Integer> ids() {
        return members.stream().map(Member::id).toList();
    }

    /** Returns the number of members. */
    public int size() {
        return members.size();
    }

    /**
     * Returns the port of a member's datagram listener, which follows its other ports. Returns {@link #NO_DATAGRAMS} if
     * that port is out of range or belongs to another member on the same host.
     */
    public int datagramPort(final int id) {
        final Member own = member(id);
        final int port = own.port + PORTS;
        final boolean isTaken = members.stream()
                .anyMatch(other ->
                        other.host.equalsIgnoreCase(own.host) && port >= other.port && port < other.port + PORTS);
        return isTaken || port > HostPort.MAX_PORT ? NO_DATAGRAMS : port;
    }

    /**
     * Returns the channel for chunks that connect by datagrams, such as {@code datagram:host0:5715,host1:5715}. It is
     * empty if any member has no datagram port.
     */
    public String datagramChannel() {
        return members.stream().anyMatch(member -> datagramPort(member.id) == NO_DATAGRAMS)
                ? ""
                : members.stream()
                        .map(member -> member.host + ':' + datagramPort(member.id))
                        .collect(Collectors.joining(",", "datagram:", ""));
    }

    /** Returns the list without the given member. */
    public MemberEndpoints without(final int id) {
        return new MemberEndpoints(
                members.stream().filter(member -> member.id != id).toList());
    }

    /**
     * Returns the member list for Aeron's consensus module: {@code id,ingress,consensus,log,catch-up,archive} for each
     * member, separated by {@code |}.
     */
    public String clusterMembers() {
        return members.stream().map(Member::forAeron).collect(Collectors.joining("|"));
    }

    /**
     * Returns the ingress endpoints for Aeron's cluster client: {@code id=host:port} for each member, separated by
     * commas.
     */
    public String ingressEndpoints() {
        return members.stream()
                .map(member -> member.id + "=" + member.ingress())
                .collect(Collectors.joining(","));
    }

    /** Returns whether every member's host is a loopback address or {@code localhost}. */
    public boolean areLoopback() {
        return members.stream().allMatch(member -> HostLiterals.isLoopback(member.host));
    }

    /** Returns whether a member may move to another host: its host is a name that no other member has. */
    public boolean isMovable(final Member member) {
        return !HostLiterals.isAddress(member.host)
                && members.stream()
                        .noneMatch(other -> other.id != member.id && other.host.equalsIgnoreCase(member.host));
    }

    /** Returns the member IDs, and whether each may move. This must be the same on all members. */
    public String signature() {
        return members.stream()
                .map(member -> member.id + (isMovable(member) ? "+" : "-"))
                .collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return ingressEndpoints();
    }
}
