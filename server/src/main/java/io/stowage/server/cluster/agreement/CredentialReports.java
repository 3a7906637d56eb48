package io.stowage.server.cluster.agreement;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MemberCredentialStatusDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Troubles;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.host.AuthenticationMonitor;
import io.stowage.server.host.CredentialStatus;
import io.stowage.server.session.Secrets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Lets the leader warn about every member's certificates and secrets. A member reports through the log when its status
 * changes. It repeats a warning while the problem lasts, because reports expire and are not in snapshots. A member with
 * nothing to report sends nothing. Confined to the service thread.
 */
public final class CredentialReports {
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REPEAT_MS = TimeUnit.SECONDS.toMillis(30);
    private static final long VALID_MS = 3 * REPEAT_MS;

    private final ClusterMemberContext ctx;
    private final AuthenticationMonitor monitor;
    private final StateHashPublisher publisher;
    private final Engine engine;
    private final ClusterReplies replies;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MemberCredentialStatusDecoder report = new MemberCredentialStatusDecoder();

    /** The last report of each member, by index. {@code reportedAtMs} holds its log time. */
    private final CredentialStatus[] reported;

    private final long[] reportedAtMs;
    private final int ownIndex;

    private long nextCheckNs = System.nanoTime();

    public CredentialReports(
            final ClusterMemberContext ctx,
            final AuthenticationMonitor monitor,
            final StateHashPublisher publisher,
            final Engine engine,
            final ClusterReplies replies) {
        this.ctx = ctx;
        this.monitor = monitor;
        this.publisher = publisher;
        this.engine = engine;
        this.replies = replies;
        this.reported = new CredentialStatus[ctx.members().size()];
        this.reportedAtMs = new long[reported.length];
        this.ownIndex = ctx.members().indexOf(ctx.memberId());
        Arrays.fill(reported, CredentialStatus.OK);
    }

    /**
     * Sends the status of this member's certificates and secrets to the replicated log if it has changed, and every 30
     * seconds while there is a problem. Sends nothing in a one-member cluster, or below feature level 4, where the
     * leader may not know the message.
     */
    public void work(final long nowNs) {
        if (nowNs - nextCheckNs < 0) {
            return;
        }
        nextCheckNs = nowNs + CHECK_INTERVAL_NS;
        final CredentialStatus status = monitor.credentials();
        final boolean isDue = !status.equals(reported[ownIndex])
                || (!status.equals(CredentialStatus.OK) && ageMs(ownIndex) >= REPEAT_MS);
        if (isDue && reported.length > 1 && engine.level() >= FeatureLevel.V0_4) {
            publisher.reportCredentials(status);
        }
    }

    /**
     * Stores and acknowledges a member's report on its certificates and secrets, or refuses it if truncated. The report
     * is attributed to the member that the session authenticated as.
     */
    public void onReport(final ClusterSession session, final DirectBuffer buffer, final int offset) {
        report.wrapAndApplyHeader(buffer, offset, header);
        final long correlationId = report.header().correlationId();
        if (header.blockLength() < MemberCredentialStatusDecoder.BLOCK_LENGTH) {
            replies.refuse(
                    session,
                    correlationId,
                    engine.position(),
                    ResultCode.MALFORMED,
                    Reason.TRUNCATED,
                    MemberCredentialStatusDecoder.BLOCK_LENGTH,
                    header.blockLength());
            return;
        }
        for (int i = 0; i < reported.length; i++) {
            if (senderOf(i) == session.sender()) {
                reported[i] = new CredentialStatus(
                        report.certificateExpiryMs(),
                        report.caExpiryMs(),
                        report.tlsFailedRaw() == BooleanType.TRUE.value(),
                        report.secretsFailedRaw() == BooleanType.TRUE.value());
                reportedAtMs[i] = engine.timestampMs();
            }
        }
        replies.accept(session, correlationId, engine.position());
    }

    /**
     * Adds to {@code faults} this member's own authentication problems, and the certificate and secret problems that
     * other members have reported in the last 90 seconds.
     */
    public void addTo(final Troubles faults) {
        monitor.addFaults(faults, senderOf(ownIndex));
        for (int i = 0; i < reported.length; i++) {
            if (i != ownIndex && ageMs(i) < VALID_MS) {
                reported[i].addTo(faults, senderOf(i));
            }
        }
    }

    private int senderOf(final int index) {
        return Secrets.senderOf(ctx.members().members().get(index).id());
    }

    /**
     * Returns the age of the last credential report of the member at {@code index}. It is an absolute value, because
     * log time may go back with a new leader.
     */
    private long ageMs(final int index) {
        return Math.abs(engine.timestampMs() - reportedAtMs[index]);
    }
}
