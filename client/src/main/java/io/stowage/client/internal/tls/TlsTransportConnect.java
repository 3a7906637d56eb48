package io.stowage.client.internal.tls;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.address.EndpointChannel;
import io.stowage.client.internal.address.Lookup;
import io.stowage.client.internal.address.NameCache;
import io.stowage.client.internal.connection.TlsConnection;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.client.internal.transport.Handshake;
import io.stowage.client.internal.transport.SuccessorSearch;
import io.stowage.client.internal.transport.Transport;
import io.stowage.client.internal.transport.TransportConnect;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Framing;
import io.stowage.codecs.wire.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Opens a session over TLS.
 *
 * <p>With a cluster, it tries the member that accepted the last session first. It starts on the next member as soon as
 * an attempt fails or has taken half a second, and slow attempts continue in parallel. A redirect to the leader is
 * followed immediately, but only if the channel lists that leader: the client never connects to an address that it was
 * not configured with.
 *
 * <p>A member with a standby connection is tried as soon as it announces itself, on that connection. While that
 * connection does not respond, the member is tried on a new one.
 */
@SuppressWarnings("doclint:missing")
public final class TlsTransportConnect implements TransportConnect {
    private static final long HEAD_START_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The delay before a failed connection is tried again. Each attempt costs the member a TLS handshake. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The longer retry delay for chunks: there are many of them, and no write waits for their sessions. */
    private static final long CHUNK_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The delay before a follower is asked again, on the same connection. Half of it adds to the mean failover time,
     * so it grows only when the members take longer than a failover, as in a replay. */
    private static final long FOLLOWER_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(40);

    /** After this long without an announcement, followers are asked too. That finds a lost majority. */
    private static final long ANNOUNCEMENT_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long DEAD_NS = TimeUnit.SECONDS.toNanos(4);

    private final SessionSettings settings;
    private final Standbys standbys;
    private final CommandIdentity identity;
    private final List<Attempt> attempts = new ArrayList<>();
    private final long begunNs;
    private Deadline deadline;
    private ConnectState state = ConnectState.AWAIT_PUBLICATION;

    /** The state of connecting to one endpoint, including its retries. */
    private final class Attempt {
        private final InetSocketAddress name;
        private final String text;
        private final Handshake handshake = new Handshake(settings, identity);
        private @Nullable Future<InetSocketAddress> address;
        private @Nullable InetAddress target;
        private TlsConnection.@Nullable Stream stream;
        private Handshake.Received received = Handshake.Received.NOTHING;
        private int unsentLength;
        private long receiveCountAtRequest;
        private long requestedNs;
        private boolean wasSecureAtRequest;
        private boolean wasLeadingAtRequest;
        private boolean isRefusedByFollower;
        private long notBeforeNs;
        private boolean shouldRetry = true;
        private boolean hasFollowerReplied;
        private boolean wasLeading;
        private boolean wasAwaitingAnnouncement;
        private boolean isCertificateFailure;
        private @Nullable String failure;

        Attempt(final InetSocketAddress name) {
            this.name = name;
            this.text = new HostPort(name.getHostString(), name.getPort()).toString();
        }

        /** Advances this attempt, and returns whether its session is now open. */
        boolean poll(final long nowNs) {
            final boolean isLeading = standbys.isLeading(name);
            final boolean isAwaiting = awaitsAnnouncement(nowNs);
            if ((isLeading && !wasLeading) || (wasAwaitingAnnouncement && !isAwaiting)) {
                tryAtOnce();
            }
            wasLeading = isLeading;
            wasAwaitingAnnouncement = isAwaiting;
            if (isAwaiting) {
                return false;
            }
            if (stream != null && !stream.isSecure() && standbys.isUsable(name)) {
                // The echo was only late, so the member is spared the rest of this TLS handshake.
                changeConnection();
                return false;
            }
            // Failed members may have returned while the first attempt at another one hangs.
            final boolean isOverdue = nowNs - notBeforeNs >= DEAD_NS
                    && attempts.stream().anyMatch(other -> other.failure == null && other.stream != null);
            if (stream == null && (shouldRetry || isOverdue) && nowNs - notBeforeNs >= 0) {
                open(nowNs);
            } else if (stream != null && isRefusedByFollower && nowNs - notBeforeNs >= 0) {
                request(stream, nowNs);
            } else if (stream != null
                    && !Objects.equals(target, NameCache.shared().address(name.getHostString(), 0))) {
                abortIfDead(nowNs);
            }
            final TlsConnection.Stream open = stream;
            if (open == null) {
                return false;
            }
            received = Handshake.Received.NOTHING;
            open.poll(this::onFrame, 1);
            if (received == Handshake.Received.CHALLENGE) {
                unsentLength = handshake.encodeChallengeResponse();
                reach(ConnectState.AWAIT_SESSION_EVENT, nowNs);
            } else if (received == Handshake.Received.REFUSED) {
                onRefusal(Objects.requireNonNull(handshake.refusal()), nowNs);
            } else if (received == Handshake.Received.NOTHING && open.isBrokenStandby()) {
                changeConnection();
            } else if (received == Handshake.Received.NOTHING && open.loss() != null) {
                onLoss(open, nowNs);
            } else if (wasSecureAtRequest ? open.receiveCount() != receiveCountAtRequest : open.isSecure()) {
                reach(ConnectState.AWAIT_CHALLENGE, nowNs);
            }
            if (stream != null && unsentLength > 0 && open.offer(handshake.buffer(), 0, unsentLength) > 0) {
                unsentLength = 0;
            }
            return received == Handshake.Received.OPEN;
        }

        private void tryAtOnce() {
            shouldRetry = true;
            notBeforeNs = begunNs;
        }

        /** Leaves a standby connection for a new one, or the reverse. That says nothing about the member. */
        private void changeConnection() {
            close();
            tryAtOnce();
        }

        private boolean awaitsAnnouncement(final long nowNs) {
            final long waitNs = Math.min(ANNOUNCEMENT_WAIT_NS, settings.connectTimeoutNs() / 2);
            return stream == null && nowNs - begunNs < waitNs && standbys.isKnownFollower(name);
        }

        private boolean onFrame(final MutableDirectBuffer frame, final int offset, final int length, final int at) {
            received = handshake.onFrame(frame, offset, length);
            return true;
        }

        private void open(final long nowNs) {
            if (address == null) {
                address = NameCache.shared().lookUp(name);
            }
            final InetSocketAddress found = Lookup.poll(address);
            if (found == null) {
                return;
            }
            address = null;
            if (found.isUnresolved()) {
                giveUp("there is no such host", false, nowNs);
                return;
            }
            try {
                target = found.getAddress();
                final TlsConnection.Stream joined = standbys.join(settings, name);
                stream = joined != null ? joined : settings.tls().open(name, found, identity.role() == Role.CHUNK);
                request(stream, nowNs);
            } catch (final IOException unreachable) {
                giveUp(String.valueOf(unreachable.getMessage()), false, nowNs);
            }
        }

        private void request(final TlsConnection.Stream open, final long nowNs) {
            isRefusedByFollower = false;
            receiveCountAtRequest = open.receiveCount();
            requestedNs = nowNs;
            wasSecureAtRequest = open.isSecure();
            wasLeadingAtRequest = wasLeading;
            unsentLength = handshake.encodeConnectRequest(0, "");
        }

        private void onLoss(final TlsConnection.Stream lost, final long nowNs) {
            if (hasFollowerReplied) {
                // A follower closes connections without a session after a while. Its answer remains the cause to
                // report.
                disconnect(nowNs);
            } else {
                isCertificateFailure = lost.isCertificateFailure();
                giveUp(String.valueOf(lost.loss()), false, nowNs);
            }
        }

        private void disconnect(final long nowNs) {
            close();
            notBeforeNs = nowNs + (identity.role() == Role.CHUNK ? CHUNK_PAUSE_NS : PAUSE_NS);
        }

        private void onRefusal(final StowageException refusal, final long nowNs) {
            if (refusal.result() != ResultCode.NOT_LEADER) {
                throw refusal;
            }
            final String leader = handshake.leaderEndpoint();
            final Optional<Attempt> named = attempts.stream()
                    .filter(other -> other.text.equalsIgnoreCase(leader) && other.failure == null)
                    .findFirst();
            named.ifPresent(other -> other.notBeforeNs = begunNs);
            final String noLeader = refusal.reason() == Reason.NO_MAJORITY
                    ? ResultText.of(refusal.result(), refusal.reason(), 0, 0)
                    : "it knows of no leader";
            giveUp(leader.isEmpty() ? noLeader : "it is a follower of " + leader + "; list all members", true, nowNs);
            // An announcement overtakes a refusal that was sent before it, because they are on different streams.
            wasLeading &= wasLeadingAtRequest;
            if (named.isPresent() && identity.role() == Role.CHUNK) {
                notBeforeNs = nowNs + 2 * CHUNK_PAUSE_NS;
            }
        }

        /**
         * Saves {@code why} for the error message, and closes the stream unless a follower answered on it. If the endpoint answered as a
         * follower ({@code isFollower}), or another failed endpoint is being retried, all failed endpoints are retried
         * after a pause. The next untried endpoint may start immediately.
         */
        private void giveUp(final String why, final boolean isFollower, final long nowNs) {
            failure = why;
            if (isFollower) {
                hasFollowerReplied = true;
                isRefusedByFollower = true;
                notBeforeNs = nowNs
                        + (identity.role() == Role.CHUNK
                                ? SuccessorSearch.chunkPauseNs(nowNs - begunNs)
                                : Math.clamp((nowNs - begunNs) / 10 - PAUSE_NS, FOLLOWER_PAUSE_NS, CHUNK_PAUSE_NS));
            } else {
                disconnect(nowNs);
            }
            // Once a follower has replied, keep retrying all members: any of them may be about to become the leader.
            shouldRetry = isFollower;
            final boolean isElecting = attempts.stream()
                    .anyMatch(other -> (other.failure != null && other.shouldRetry) || other.awaitsAnnouncement(nowNs));
            attempts.forEach(other -> other.shouldRetry |= isElecting);
            if (attempts.stream().noneMatch(other -> other.isDueAt(nowNs))) {
                attempts.stream()
                        .filter(other ->
                                other.failure == null && other.stream == null && !other.awaitsAnnouncement(nowNs))
                        .findFirst()
                        .ifPresent(other -> other.notBeforeNs = begunNs);
            }
        }

        private boolean isDueAt(final long nowNs) {
            return failure == null && stream == null && nowNs - notBeforeNs >= 0 && !awaitsAnnouncement(nowNs);
        }

        /**
         * Aborts the connection if this attempt sent its request at least {@code DEAD_NS} ago and nothing has arrived
         * since. Otherwise chunks that keep retrying could hold a shared connection to a dead server open forever.
         */
        void abortIfDead(final long nowNs) {
            if (stream != null && stream.receiveCount() == receiveCountAtRequest && nowNs - requestedNs >= DEAD_NS) {
                stream.abort(stream.stallReason());
            }
        }

        String outcome() {
            final TlsConnection.Stream open = stream;
            if (failure != null) {
                return text + ": " + failure;
            }
            return text + ": "
                    + (open != null
                            ? open.stallReason()
                            : address != null ? "DNS lookup of its name timed out" : "not tried");
        }

        void close() {
            CloseHelper.close(stream);
            hasFollowerReplied = false;
            stream = null;
        }
    }

    public TlsTransportConnect(
            final SessionSettings settings,
            final Standbys standbys,
            final CommandIdentity identity,
            final Deadline deadline) {
        this.settings = settings;
        this.standbys = standbys;
        this.identity = identity;
        this.deadline = deadline;
        final InetSocketAddress last = settings.tls().lastServing();
        for (final InetSocketAddress name : EndpointChannel.TLS.parse(settings.channel())) {
            attempts.add(name.equals(last) ? 0 : attempts.size(), new Attempt(name));
        }
        begunNs = settings.nanoClock().nanoTime();
        long startNs = begunNs;
        for (final Attempt attempt : attempts) {
            attempt.notBeforeNs = startNs;
            attempt.wasAwaitingAnnouncement = attempt.awaitsAnnouncement(begunNs);
            startNs += attempt.wasAwaitingAnnouncement ? 0 : HEAD_START_NS;
        }
    }

    /** Static, so that an open session does not keep its finished connection attempt in memory. */
    private static Supplier<TransportConnect> successors(
            final SessionSettings settings,
            final Standbys standbys,
            final CommandIdentity identity,
            final String leader) {
        return () -> toOthers(settings, standbys, identity, leader);
    }

    /** Starts connecting to all members at once, except the one at the {@code host:port} of {@code leader}. */
    private static TlsTransportConnect toOthers(
            final SessionSettings settings,
            final Standbys standbys,
            final CommandIdentity identity,
            final String leader) {
        final TlsTransportConnect connect = new TlsTransportConnect(
                settings, standbys, identity, Deadline.perStep(settings, settings.connectTimeoutNs()));
        connect.attempts.removeIf(attempt -> attempt.text.equals(leader));
        connect.attempts.forEach(attempt -> attempt.notBeforeNs = connect.begunNs);
        return connect;
    }

    @Override
    public ConnectState state() {
        return state;
    }

    @Override
    public @Nullable Transport poll() {
        try {
            return step(settings.nanoClock().nanoTime());
        } catch (final StowageException failure) {
            close();
            throw failure;
        }
    }

    private @Nullable Transport step(final long nowNs) {
        standbys.poll(settings);
        boolean canStillSucceed = false;
        // Connected attempts go first. Otherwise each chunk of a node could begin a TLS handshake, and abandon it at
        // once.
        final List<Attempt> ordered = new ArrayList<>(attempts);
        ordered.sort(Comparator.comparing(attempt -> attempt.stream == null));
        for (final Attempt attempt : ordered) {
            if (attempt.poll(nowNs)) {
                final TlsConnection.Stream stream = Objects.requireNonNull(attempt.stream);
                attempt.stream = null;
                attempts.forEach(Attempt::close);
                settings.tls().onSession(attempt.name, stream.connection(), identity.role() == Role.CHUNK);
                standbys.onSession(
                        attempt.name,
                        identity.role(),
                        attempt.handshake.detail().equals(Framing.STANDBY));
                state = ConnectState.DONE;
                return new TlsTransport(
                        settings,
                        standbys,
                        identity,
                        stream,
                        attempt.name,
                        attempt.text,
                        attempt.handshake,
                        successors(settings, standbys, identity, attempt.text));
            }
            canStillSucceed |= attempt.stream != null || attempt.shouldRetry;
        }
        if (canStillSucceed && !deadline.isExpiredAt(nowNs)) {
            return null;
        }
        final String outcomes = attempts.stream().map(Attempt::outcome).collect(Collectors.joining(". "));
        attempts.forEach(attempt -> attempt.abortIfDead(nowNs));
        final String text = "no session over TLS" + (canStillSucceed ? " " + deadline.text() : "") + ". " + outcomes;
        throw attempts.stream().allMatch(attempt -> attempt.isCertificateFailure)
                ? new StowageException(text, ResultCode.CONFLICT, Reason.CREDENTIALS_WRONG)
                : new StowageException(text);
    }

    private void reach(final ConnectState step, final long nowNs) {
        if (step.code() > state.code()) {
            state = step;
            deadline = deadline.ofStep(nowNs);
            // This member responds. If it is only busy, handshakes with the others would add to the load.
            attempts.stream()
                    .filter(other -> identity.role() == Role.CHUNK
                            && other.failure == null
                            && other.stream == null
                            && other.notBeforeNs - begunNs > 0)
                    .forEach(other -> other.notBeforeNs = nowNs + settings.connectTimeoutNs() / attempts.size());
        }
    }

    @Override
    public void close() {
        attempts.forEach(Attempt::close);
        if (state != ConnectState.DONE) {
            state = ConnectState.FAILED;
        }
    }
}
