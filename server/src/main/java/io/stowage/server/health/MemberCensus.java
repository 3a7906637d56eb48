package io.stowage.server.health;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.stowage.client.SessionContext;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.client.internal.access.RollCall;
import io.stowage.codecs.wire.HostPort;
import io.stowage.server.config.MemberEndpoints;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Which members of a cluster are up, as seen from one machine.
 *
 * <p>A member in an election has closed its port for clients, and does not answer. Its archive's port stays open, so a stream that connects to that port
 * distinguishes it from a dead member. Nothing is sent on that stream.
 *
 * @param answers of each member; empty for a standalone server, or if the members are not known.
 * @param running the members whose process was reached, whether or not they answered.
 */
public record MemberCensus(List<MemberAnswer> answers, Set<Integer> running) {
    /** The result for a standalone server, or if the members are unknown. */
    public static final MemberCensus NONE = new MemberCensus(List.of(), Set.of());

    /** How long to wait for a member's reply to a probe. After this time a leader also considers it unresponsive. */
    public static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    /**
     * Probes all members over Aeron.
     *
     * @param session supplies the Aeron client; it is modified and must not be reused.
     * @param hosts the hosts of members that the member list has moved, by ID.
     */
    public static MemberCensus take(
            final SessionContext session, final MemberEndpoints members, final Map<Integer, String> hosts) {
        final Aeron aeron = session.aeron();
        final Map<Integer, Long> streams = new HashMap<>();
        final Set<Integer> running = new HashSet<>();
        final List<MemberAnswer> answers;
        try {
            for (final MemberEndpoints.Member member : members.members()) {
                streams.put(member.id(), openStream(aeron, member, hosts.getOrDefault(member.id(), "")));
            }
            answers = RollCall.ask(session.channel("cluster:" + members).connectTimeoutNs(TIMEOUT_NS), hosts);
        } finally {
            streams.forEach((member, registration) -> {
                if (close(aeron, registration)) {
                    running.add(member);
                }
            });
        }
        answers.stream().filter(MemberAnswer::isHeard).forEach(answer -> running.add(answer.member()));
        return new MemberCensus(answers, Set.copyOf(running));
    }

    /** Returns whether any member replied that it is the leader. */
    public boolean hasLeader() {
        return answers.stream().anyMatch(MemberAnswer::isLeader);
    }

    private static long openStream(final Aeron aeron, final MemberEndpoints.Member member, final String moved) {
        final MemberEndpoints.Member there = moved.isEmpty()
                ? member
                : new MemberEndpoints.Member(member.id(), HostPort.bracketed(moved), member.port());
        return aeron.asyncAddExclusivePublication(
                "aeron:udp?term-length=64k|endpoint=" + there.archive(),
                AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT);
    }

    /** Closes a probe stream, and returns whether it had connected. */
    private static boolean close(final Aeron aeron, final long registration) {
        try (Publication stream = aeron.getExclusivePublication(registration)) {
            if (stream == null) {
                aeron.asyncRemovePublication(registration);
            }
            return stream != null && stream.isConnected();
        } catch (final AeronException unknownHost) {
            return false;
        }
    }
}
