package io.stowage.server.cluster.members;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ClusterMembership;
import io.aeron.cluster.codecs.ClusterMembersExtendedResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.service.ClusterMarkFile;
import io.aeron.cluster.service.ClusterNodeControlProperties;
import io.aeron.cluster.service.ConsensusModuleProxy;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.server.config.IdleStrategyKind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Queries a local member's view of the cluster membership, through that member's media driver.
 *
 * <p>Aeron's own tool kills the calling process if the member stops during the query, whereas this class returns null.
 * During an election, Aeron names the previous leader, or a starting member itself; this class reports
 * {@link #NO_LEADER}. Each query is confined to one thread.
 */
public final class MembersQuery {
    /** The leader ID while no leader is known. */
    public static final int NO_LEADER = -1;

    private static final ErrorHandler SILENT = error -> {};

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ClusterMembersExtendedResponseDecoder response = new ClusterMembersExtendedResponseDecoder();
    private final ClusterMembership membership = new ClusterMembership();
    private final long deadlineNs;
    private long correlationId;
    private boolean isAnswered;

    private MembersQuery(final long timeoutMs) {
        deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /**
     * Queries a member on this machine for the cluster's members and leader, and waits for the reply.
     *
     * @return the membership, without {@link ClusterMembership#activeMembersStr} and with {@link #NO_LEADER} during an
     *     election; null if the member does not reply in time, as when it is down, starting or stopping.
     */
    public static @Nullable ClusterMembership query(final File clusterDirectory, final long timeoutMs) {
        try (ClusterMarkFile mark = new ClusterMarkFile(
                markFiles(clusterDirectory),
                ClusterMarkFile.FILENAME,
                System::currentTimeMillis,
                timeoutMs,
                starting -> {})) {
            return new MembersQuery(timeoutMs).query(mark.loadControlProperties());
        } catch (final RuntimeException | IOException doesNotRun) {
            return null;
        }
    }

    /**
     * Returns whether the member using this Aeron directory is in an election; false if the driver has no member. This
     * works even while the consensus module is waiting for other members and answers no queries.
     */
    public static boolean isInElection(final String aeronDirectory) {
        try (ElectionCounter election = new ElectionCounter(aeronDirectory)) {
            return election.isElecting();
        }
    }

    /**
     * Returns the Aeron directory that a member last ran with, found through the link to its mark files. Returns null
     * if that link is missing or unreadable, as when the member never ran here.
     */
    public static @Nullable String aeronDirectory(final File clusterDirectory) {
        try {
            final File marks = markFiles(clusterDirectory);
            return marks.equals(clusterDirectory) ? null : marks.getParent();
        } catch (final IOException unreadable) {
            return null;
        }
    }

    /** Returns the directory of the mark file. If that is not the cluster directory, Aeron names it in a link file. */
    private static File markFiles(final File clusterDirectory) throws IOException {
        final File link = new File(clusterDirectory, ClusterMarkFile.LINK_FILENAME);
        return link.exists() ? new File(Files.readString(link.toPath()).strip()) : clusterDirectory;
    }

    private @Nullable ClusterMembership query(final ClusterNodeControlProperties member) {
        final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
        final FragmentHandler handler = this::onFragment;
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(member.aeronDirectoryName)
                        .epochClock(new DriverTime(member.aeronDirectoryName))
                        .errorHandler(SILENT)
                        .subscriberErrorHandler(SILENT));
                Subscription responses = aeron.addSubscription(member.controlChannel, member.serviceStreamId);
                Publication requests =
                        aeron.addExclusivePublication(member.controlChannel, member.consensusModuleStreamId);
                ConsensusModuleProxy consensusModule = new ConsensusModuleProxy(requests);
                ElectionCounter election = new ElectionCounter(member.aeronDirectoryName)) {
            final boolean wasInElection = election.isElecting();
            correlationId = aeron.nextCorrelationId();
            boolean isSent = false;
            while (!isAnswered) {
                if (System.nanoTime() - deadlineNs > 0 || aeron.isClosed()) {
                    return null;
                }
                isSent = isSent
                        || (responses.isConnected()
                                && requests.isConnected()
                                && consensusModule.clusterMembersQuery(correlationId));
                idle.idle(responses.poll(handler, 1));
            }
            if (wasInElection || election.isElecting()) {
                membership.leaderMemberId = NO_LEADER;
            }
            return membership;
        }
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header ignored) {
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.templateId() != ClusterMembersExtendedResponseDecoder.TEMPLATE_ID) {
            return;
        }
        response.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        if (response.correlationId() != correlationId) {
            return;
        }
        membership.currentTimeNs = response.currentTimeNs();
        membership.leaderMemberId = response.leaderMemberId();
        membership.memberId = response.memberId();
        membership.activeMembers = members();
        isAnswered = true;
    }

    private List<ClusterMember> members() {
        final List<ClusterMember> members = new ArrayList<>();
        for (final ClusterMembersExtendedResponseDecoder.ActiveMembersDecoder member : response.activeMembers()) {
            final int id = member.memberId();
            final long termId = member.leadershipTermId();
            final long position = member.logPosition();
            final long lastAppendNs = member.timeOfLastAppendNs();
            final String ingress = member.ingressEndpoint();
            final String consensus = member.consensusEndpoint();
            final String log = member.logEndpoint();
            final String catchup = member.catchupEndpoint();
            final String archive = member.archiveEndpoint();
            members.add(new ClusterMember(
                            id,
                            ingress,
                            consensus,
                            log,
                            catchup,
                            archive,
                            String.join(",", ingress, consensus, log, catchup, archive))
                    .leadershipTermId(termId)
                    .logPosition(position)
                    .timeOfLastAppendPositionNs(lastAppendNs));
        }
        return members;
    }
}
