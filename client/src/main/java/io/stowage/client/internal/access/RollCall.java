package io.stowage.client.internal.access;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressPoller;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.exceptions.AeronException;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.internal.address.ClusterMembers;
import io.stowage.client.internal.address.ResponseChannel;
import io.stowage.client.internal.address.ServerChannel;
import io.stowage.client.internal.aeron.OwnedAeronClient;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.codecs.wire.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Probes each member of a cluster to find out whether it responds and which member it considers the leader. Works from
 * any host and needs no secret.
 *
 * <p>Each member gets a connect request without credentials: a follower redirects to its leader, and the leader
 * refuses. No session is opened and nothing is written to the log. A member that is taking part in an election does not
 * reply.
 */
public final class RollCall {
    private static final String CHANNEL = "aeron:udp?term-length=64k|endpoint=";
    private static final int FRAGMENT_LIMIT = 1;

    private final SessionContext context;
    private final Aeron aeron;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();

    private RollCall(final SessionContext context) {
        this.context = context;
        this.aeron = context.aeron();
    }

    /** The probe of one member, and its reply. */
    private final class Probe implements AutoCloseable {
        private final ClusterMembers.Member member;
        private final long registrationId;
        private final long correlationId = aeron.nextCorrelationId();
        private @Nullable ExclusivePublication publication;
        private boolean isSent;
        private boolean isDone;
        private int leader = MemberAnswer.NONE;
        private long term = MemberAnswer.NONE;

        private Probe(final ClusterMembers.Member member, final String host) {
            this.member = member;
            registrationId = aeron.asyncAddExclusivePublication(
                    CHANNEL + host + ':' + member.port(), AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT);
        }

        private void ask(final int responseStreamId, final String responseChannel) {
            if (isSent || isDone) {
                return;
            }
            try {
                final ExclusivePublication found =
                        publication == null ? aeron.getExclusivePublication(registrationId) : publication;
                publication = found;
                if (found != null && found.isConnected()) {
                    isSent = found.offer(buffer, 0, encode(responseStreamId, responseChannel)) > 0;
                }
            } catch (final AeronException unknownHost) {
                isDone = true;
            }
        }

        private int encode(final int responseStreamId, final String responseChannel) {
            final SessionConnectRequestEncoder request = new SessionConnectRequestEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .correlationId(correlationId)
                    .responseStreamId(responseStreamId)
                    .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
                    .responseChannel(responseChannel)
                    .putEncodedCredentials(new byte[0], 0, 0)
                    .clientInfo("name=stowage-roll-call");
            return MessageHeaderEncoder.ENCODED_LENGTH + request.encodedLength();
        }

        private void onAnswer(final int leaderMember, final long leadershipTerm) {
            leader = leaderMember;
            term = leadershipTerm;
            isDone = true;
        }

        private MemberAnswer answer() {
            return new MemberAnswer(member.id(), member.endpoint(), leader, term);
        }

        @Override
        public void close() {
            if (publication != null) {
                publication.close();
            } else if (!isDone) {
                aeron.asyncRemovePublication(registrationId);
            }
        }
    }

    /**
     * Probes all members in parallel, and blocks until each has replied or the connect timeout expires.
     *
     * @param session an unused context with the cluster's channel; its role and secret are ignored. This call takes
     *     ownership of it.
     * @param hosts the host at which to probe a member, by member id. If an entry is missing or empty, the host in the
     *     channel is used.
     * @return one result for each member, in the order of the channel; empty unless the channel starts with
     *     {@code cluster:}.
     * @throws StowageException if a setting is not valid, or the media driver cannot be reached.
     */
    public static List<MemberAnswer> ask(final SessionContext session, final Map<Integer, String> hosts) {
        if (!ServerChannel.isCluster(session.channel())) {
            return List.of();
        }
        final Deadline deadline =
                Deadline.after(ClientAccess.INSTANCE.resourcesOf(session).settings(), session.connectTimeoutNs());
        try (SessionContext context = concluded(session, deadline)) {
            return new RollCall(context)
                    .ask(ClusterMembers.parse(context.channel()).members(), hosts, deadline);
        } catch (final AeronException failure) {
            throw new StowageException("Aeron cannot query the members of " + session.channel() + ": "
                    + OwnedAeronClient.text(failure) + "; check hosts, ports and the response channel");
        }
    }

    private static SessionContext concluded(final SessionContext session, final Deadline deadline) {
        ClientAccess.INSTANCE.resourcesOf(session).conclude(deadline);
        return session;
    }

    private List<MemberAnswer> ask(
            final List<ClusterMembers.Member> members, final Map<Integer, String> hosts, final Deadline deadline) {
        final int streamId = ClientAccess.INSTANCE.resourcesOf(context).aeron().nextResponseStreamId();
        final List<Probe> probes = new ArrayList<>();
        // The other members cannot reply through shared memory.
        final String channel =
                ClientAccess.INSTANCE.resourcesOf(context).settings().isInsideLeader()
                        ? ResponseChannel.forIngress(context.channel())
                        : context.responseChannel();
        try (Subscription answers = aeron.addSubscription(channel, streamId)) {
            for (final ClusterMembers.Member member : members) {
                final String host = hosts.getOrDefault(member.id(), "");
                probes.add(new Probe(member, host.isEmpty() ? member.host() : HostPort.bracketed(host)));
            }
            await(probes, answers, deadline);
            return probes.stream().map(Probe::answer).toList();
        } finally {
            CloseHelper.closeAll(context.errorHandler(), probes);
        }
    }

    private void await(final List<Probe> probes, final Subscription answers, final Deadline deadline) {
        final EgressPoller poller = new EgressPoller(answers, FRAGMENT_LIMIT);
        context.idleStrategy().reset();
        while (!probes.stream().allMatch(probe -> probe.isDone) && !deadline.isExpired(context.nanoClock())) {
            // Null until the system has chosen a port.
            final String responseChannel = answers.tryResolveChannelEndpointPort();
            if (responseChannel != null) {
                probes.forEach(probe -> probe.ask(answers.streamId(), responseChannel));
            }
            final int work = poller.poll();
            if (poller.isPollComplete()) {
                probes.stream()
                        .filter(probe -> probe.correlationId == poller.correlationId())
                        .forEach(probe -> probe.onAnswer(poller.leaderMemberId(), poller.leadershipTermId()));
            }
            context.idleStrategy()
                    .idle(work
                            + ClientAccess.INSTANCE.resourcesOf(context).aeron().poll());
        }
    }
}
