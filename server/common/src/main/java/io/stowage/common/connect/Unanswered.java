package io.stowage.common.connect;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.stowage.client.MemberAnswer;
import io.stowage.client.SessionContext;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.HostPort;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Silence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what can be known where no session is to be had. A member without a majority is in an election, and has closed its port for
 * clients. Its archive's port stays open: whether a stream to it connects tells it from a dead member. Nothing is sent on that stream.
 */
public final class Unanswered {
    private Unanswered() {}

    /**
     * Of a cluster whose members are known. Takes as long as a roll call.
     *
     * @param hosts by member, where the member list has it.
     * @param note  what a member on this machine adds; empty: nothing.
     */
    public static Diagnosis diagnose(
            final ServerConnection connection,
            final MemberEndpoints members,
            final Map<Integer, String> hosts,
            final Supplier<String> note,
            final String why) {
        final SessionContext session = connection.newSession(Role.OPERATOR);
        final Map<Integer, Long> streams = openStreams(session.aeron(), members, hosts);
        final List<MemberAnswer> answers = connection.rollCall(hosts);
        final Set<Integer> running = members.ids().stream()
                .filter(id -> isConnected(session.aeron(), streams.get(id)))
                .collect(Collectors.toSet());
        return Silence.ofAll(answers, running, note.get(), why);
    }

    /** By member, the registration of a stream to its archive. They go with the connection. */
    private static Map<Integer, Long> openStreams(
            final Aeron aeron, final MemberEndpoints members, final Map<Integer, String> hosts) {
        final Map<Integer, Long> streams = new HashMap<>();
        for (final MemberEndpoints.Member member : members.members()) {
            final String moved = hosts.getOrDefault(member.id(), "");
            final String host = HostPort.bracketed(moved);
            final MemberEndpoints.Member there =
                    host.isEmpty() ? member : new MemberEndpoints.Member(member.id(), host, member.port());
            streams.put(
                    member.id(),
                    aeron.asyncAddExclusivePublication(
                            "aeron:udp?term-length=64k|endpoint=" + there.archive(),
                            AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT));
        }
        return streams;
    }

    private static boolean isConnected(final Aeron aeron, final @Nullable Long registration) {
        try {
            final Publication stream = registration == null ? null : aeron.getExclusivePublication(registration);
            return stream != null && stream.isConnected();
        } catch (final AeronException unknownHost) {
            return false;
        }
    }
}
