package io.stowage.client.internal.cluster;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticationException;
import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.address.ClusterMembers;
import io.stowage.client.internal.address.Lookup;
import io.stowage.client.internal.address.ResponseChannel;
import io.stowage.client.internal.aeron.OwnedAeronClient;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.client.internal.transport.Handshake;
import io.stowage.client.internal.transport.Transport;
import io.stowage.client.internal.transport.TransportConnect;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.concurrent.Future;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Opens a session with a cluster in two phases. First, Aeron Cluster finds the leader and checks the credentials. Then
 * the connect request is sent again, this time through the replicated log, and the Stowage service accepts or refuses
 * the session with a {@code SessionEvent}.
 */
@SuppressWarnings("doclint:missing")
public final class ClusterTransportConnect implements TransportConnect {
    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final ClusterMembers members;
    private final CommandIdentity identity;
    private final Deadline deadline;
    private final long beganNs;
    private final Future<String> responses;
    private final Handshake handshake;
    private final ClusterEgress egress = new ClusterEgress();
    private @Nullable LeaderSearch search;
    private @Nullable AeronCluster session;
    private boolean isRequested;
    private boolean isOpen;
    private @Nullable ConnectState end;

    public ClusterTransportConnect(
            final SessionSettings settings,
            final SessionAeron aeron,
            final ClusterMembers members,
            final CommandIdentity identity,
            final Deadline deadline) {
        this.settings = settings;
        this.aeron = aeron;
        this.members = members;
        this.identity = identity;
        this.deadline = deadline;
        handshake = new Handshake(settings, identity);
        beganNs = settings.nanoClock().nanoTime();
        responses =
                settings.isInsideLeader() ? ResponseChannel.lookUp(settings.channel()) : settings.findResponseChannel();
    }

    @Override
    public ConnectState state() {
        if (end != null) {
            return end;
        }
        if (session != null) {
            return ConnectState.AWAIT_SESSION_EVENT;
        }
        return search == null ? ConnectState.ADD_SUBSCRIPTION : search.state();
    }

    @Override
    public @Nullable Transport poll() {
        try {
            final LeaderSearch currentSearch = search == null ? startSearch() : search;
            if (currentSearch == null) {
                return null;
            }
            final AeronCluster found = session;
            if (found != null) {
                return awaitService(found, currentSearch);
            }
            session = currentSearch.poll();
            if (session != null && settings.isInsideLeader()) {
                egress.receiveLocally(session);
            }
            return null;
        } catch (final StowageException refused) {
            throw fail(refused);
        } catch (final AuthenticationException refused) {
            throw fail(new StowageException(
                    "the cluster refused the session: "
                            + ResultText.of(ResultCode.NOT_AUTHORISED, Reason.CREDENTIALS_WRONG, 0, 0)
                            + ". If the members accept remote clients only over TLS, use a tls: channel",
                    ResultCode.NOT_AUTHORISED,
                    Reason.CREDENTIALS_WRONG));
        } catch (final ClusterException refused) {
            throw fail(refusal(refused));
        } catch (final AeronException failure) {
            throw fail(new StowageException("Aeron refused the session with " + settings.channel() + ": "
                    + OwnedAeronClient.text(failure) + "; check hosts, ports and the response channel"));
        }
    }

    @Override
    public void close() {
        if (end == null) {
            release();
            end = ConnectState.FAILED;
        }
    }

    /**
     * Starts the search for the leader once the response channel is resolved; returns null until then. Throws if the
     * connect deadline has passed.
     */
    private @Nullable LeaderSearch startSearch() {
        final boolean isOver = deadline.isExpired(settings.nanoClock());
        final String responseChannel = Lookup.poll(responses);
        if (isOver) {
            final String suspected = responseChannel == null && ResponseChannel.needsNameService(settings.channel())
                    ? "DNS lookup timed out; check the host names, or use IP addresses"
                    : Deadline.BUSY;
            throw new StowageException("no session with " + settings.channel() + " " + deadline.text() + ": "
                    + deadline.cause(beganNs, suspected));
        }
        if (responseChannel != null) {
            search = new LeaderSearch(
                    settings,
                    aeron,
                    members,
                    identity,
                    new HandshakeCredentials(handshake),
                    egress,
                    responseChannel,
                    deadline);
        }
        return search;
    }

    private @Nullable Transport awaitService(final AeronCluster found, final LeaderSearch currentSearch) {
        if (!isRequested) {
            final int length = handshake.encodeConnectRequest(0, "");
            isRequested = found.offer(handshake.buffer(), 0, length) > 0;
        }
        egress.poll(found, this::onFrame);
        // Resend after a leader change: the request may have been lost with the old leader.
        isRequested &= !egress.takeLeaderChange();
        final StowageException refused = handshake.refusal();
        if (refused != null) {
            throw refused;
        }
        if (isOpen) {
            currentSearch.extendNewLeaderTimeout();
            end = ConnectState.DONE;
            return new ClusterTransport(settings, aeron, found, egress, handshake.maxCommandLength());
        }
        if (found.isClosed()) {
            // A leader accepts a session before a majority has committed it, so an election can revoke it.
            session = null;
            isRequested = false;
            currentSearch.retry("the cluster closed the session before it was open"
                    + (egress.closeDetail().isEmpty() ? "" : " (" + egress.closeDetail() + ')') + "; try again");
        } else if (currentSearch.isExpired()) {
            throw new StowageException(currentSearch.timeoutText(
                    state(),
                    "member " + found.leaderMemberId()
                            + " is the leader but did not answer; check that its service is running"));
        }
        return null;
    }

    /** Handles a handshake frame. Frames that follow the acceptance are left in the stream for the session. */
    private Action onFrame(final DirectBuffer frame, final int offset, final int length, final Header header) {
        if (isOpen) {
            return Action.ABORT;
        }
        isOpen = handshake.onFrame(frame, offset, length) == Handshake.Received.OPEN;
        return isOpen ? Action.BREAK : Action.CONTINUE;
    }

    private StowageException fail(final StowageException failure) {
        release();
        end = ConnectState.FAILED;
        return failure;
    }

    private void release() {
        CloseHelper.closeAll(settings.errorHandler(), search, session, egress);
    }

    private static StowageException refusal(final ClusterException refused) {
        final String detail = OwnedAeronClient.text(refused);
        return detail.contains(ConsensusModule.Configuration.SESSION_LIMIT_MSG)
                ? new StowageException(
                        "the cluster refused the session: its session limit is reached; close some sessions, or"
                                + " restart it with a higher limit",
                        ResultCode.BUSY,
                        Reason.TOO_MANY_SESSIONS)
                : new StowageException("the cluster refused the session: " + detail + "; check that it is running");
    }
}
