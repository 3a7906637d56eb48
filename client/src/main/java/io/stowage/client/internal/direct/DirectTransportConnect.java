package io.stowage.client.internal.direct;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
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
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Opens a session with a standalone server: adds the Aeron subscription and publication, then performs the
 * {@link Handshake}.
 */
@SuppressWarnings("doclint:missing")
public final class DirectTransportConnect implements TransportConnect {
    private static final long NOT_REGISTERED = Aeron.NULL_VALUE;

    /**
     * The initial delay before the connect request is resent. A request is lost if the server restarts before answering
     * it.
     */
    private static final long FIRST_RETRY_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final CommandIdentity identity;
    private final Future<String> responses;
    private final int responseStreamId;
    private final ControlledFragmentAssembler assembler = new ControlledFragmentAssembler(this::onFragment);
    private final Handshake handshake;

    private Deadline deadline;
    private ConnectState state = ConnectState.ADD_SUBSCRIPTION;
    private ConnectState furthest = state;
    private long furthestSinceNs;
    private long subscriptionId = NOT_REGISTERED;
    private long publicationId = NOT_REGISTERED;
    private @Nullable Subscription subscription;
    private @Nullable ExclusivePublication publication;
    private String responseChannel = "";
    private boolean isRequested;
    private long retryDelayNs = FIRST_RETRY_DELAY_NS;
    private long requestedNs;
    private int replyImageId;

    public DirectTransportConnect(
            final SessionSettings settings,
            final SessionAeron aeron,
            final CommandIdentity identity,
            final Deadline deadline) {
        this.settings = settings;
        this.aeron = aeron;
        this.identity = identity;
        handshake = new Handshake(settings, identity);
        this.deadline = deadline;
        furthestSinceNs = settings.nanoClock().nanoTime();
        responses = settings.findResponseChannel();
        responseStreamId = aeron.nextResponseStreamId();
    }

    @Override
    public ConnectState state() {
        return state;
    }

    @Override
    public @Nullable Transport poll() {
        // Read the clock first, so that a reply that arrives while this thread is paused does not count as missing.
        final long nowNs = settings.nanoClock().nanoTime();
        try {
            switch (state) {
                case ADD_SUBSCRIPTION -> addSubscription();
                case AWAIT_SUBSCRIPTION -> awaitSubscription();
                case ADD_PUBLICATION -> addPublication();
                case AWAIT_PUBLICATION -> awaitPublication();
                case SEND_CONNECT_REQUEST -> sendConnectRequest();
                case AWAIT_CHALLENGE, AWAIT_SESSION_EVENT -> awaitFrame();
                case SEND_CHALLENGE_RESPONSE -> sendChallengeResponse();
                case DONE, FAILED -> {}
            }
        } catch (final AeronException failure) {
            throw fail(new StowageException("Aeron refused the session on " + settings.channel() + ": "
                    + OwnedAeronClient.text(failure) + "; check the channel"));
        }
        final StowageException refused = handshake.refusal();
        if (refused != null) {
            throw fail(refused);
        }
        if (state == ConnectState.DONE && subscription != null && publication != null) {
            return new DirectTransport(
                    settings, aeron, identity, publication, subscription, handshake, connectRequest(), replyImageId);
        }
        if (deadline.isExpiredAt(nowNs)) {
            throw fail(new StowageException(timeoutText()));
        }
        return null;
    }

    @Override
    public void close() {
        if (state != ConnectState.DONE && state != ConnectState.FAILED) {
            release();
            transitionTo(ConnectState.FAILED);
        }
    }

    private void addSubscription() {
        final String channel = Lookup.poll(responses);
        if (channel != null) {
            subscriptionId = aeron.client().asyncAddSubscription(channel, responseStreamId);
            transitionTo(ConnectState.AWAIT_SUBSCRIPTION);
        }
    }

    private void awaitSubscription() {
        Subscription found = subscription;
        if (found == null) {
            found = aeron.client().getSubscription(subscriptionId);
            subscription = found;
        }
        if (found != null) {
            // Only a UDP channel has a port to wait for.
            final String resolved = found.channel().startsWith(CommonContext.IPC_CHANNEL)
                    ? found.channel()
                    : found.tryResolveChannelEndpointPort();
            if (resolved != null) {
                responseChannel = resolved;
                transitionTo(ConnectState.ADD_PUBLICATION);
            }
        }
    }

    private void addPublication() {
        publicationId = aeron.client().asyncAddExclusivePublication(settings.channel(), settings.streamId());
        transitionTo(ConnectState.AWAIT_PUBLICATION);
    }

    private void awaitPublication() {
        ExclusivePublication found = publication;
        if (found == null) {
            found = aeron.client().getExclusivePublication(publicationId);
            publication = found;
        }
        if (found != null && found.isConnected()) {
            transitionTo(ConnectState.SEND_CONNECT_REQUEST);
        }
    }

    private void sendConnectRequest() {
        final int length = isRequested
                ? handshake.encodeConnectRequestAgain(responseStreamId, responseChannel)
                : handshake.encodeConnectRequest(responseStreamId, responseChannel);
        isRequested = true;
        if (offer(length)) {
            requestedNs = settings.nanoClock().nanoTime();
            transitionTo(ConnectState.AWAIT_CHALLENGE);
        }
    }

    private DirectBuffer connectRequest() {
        final byte[] frame = new byte[handshake.encodeConnectRequestAgain(responseStreamId, responseChannel)];
        handshake.buffer().getBytes(0, frame);
        return new UnsafeBuffer(frame);
    }

    private void sendChallengeResponse() {
        if (offer(handshake.encodeChallengeResponse())) {
            transitionTo(ConnectState.AWAIT_SESSION_EVENT);
        }
    }

    private boolean offer(final int length) {
        final ExclusivePublication out = publication;
        return out != null && out.offer(handshake.buffer(), 0, length) > 0;
    }

    private void awaitFrame() {
        final Subscription in = subscription;
        if (in != null) {
            // Poll one frame at a time: frames that follow the handshake belong to the session.
            in.controlledPoll(assembler, 1);
        }
        final boolean isWaiting = state == ConnectState.AWAIT_CHALLENGE || state == ConnectState.AWAIT_SESSION_EVENT;
        if (isWaiting && settings.nanoClock().nanoTime() - requestedNs >= retryDelayNs) {
            retryDelayNs *= 2;
            transitionTo(ConnectState.SEND_CONNECT_REQUEST);
        }
    }

    private ControlledFragmentHandler.Action onFragment(
            final DirectBuffer frame, final int offset, final int length, final Header header) {
        switch (handshake.onFrame(frame, offset, length)) {
            case CHALLENGE -> {
                if (state == ConnectState.AWAIT_CHALLENGE) {
                    transitionTo(ConnectState.SEND_CHALLENGE_RESPONSE);
                }
            }
            case OPEN -> {
                replyImageId = header.sessionId();
                transitionTo(ConnectState.DONE);
            }
            case NOTHING, REFUSED -> {}
        }
        return ControlledFragmentHandler.Action.BREAK;
    }

    private StowageException fail(final StowageException failure) {
        release();
        transitionTo(ConnectState.FAILED);
        return failure;
    }

    private void release() {
        final Aeron client = aeron.client();
        if (!client.isClosed()) {
            if (publication == null && publicationId != NOT_REGISTERED) {
                client.asyncRemovePublication(publicationId);
            }
            if (subscription == null && subscriptionId != NOT_REGISTERED) {
                client.asyncRemoveSubscription(subscriptionId);
            }
        }
        CloseHelper.close(settings.errorHandler(), publication);
        CloseHelper.close(settings.errorHandler(), subscription);
    }

    private String timeoutText() {
        final String what = switch (state) {
            case ADD_SUBSCRIPTION ->
                ResponseChannel.needsNameService(settings.channel())
                        ? "DNS lookup timed out; check the host name, or use an IP address"
                        : Deadline.BUSY;
            case AWAIT_SUBSCRIPTION, ADD_PUBLICATION ->
                "the media driver did not set up the channels; check that it is running";
            case AWAIT_PUBLICATION -> "no server is listening there; start it or check the channel";
            default -> "the server did not answer; check that it is running and can reach " + responseChannel;
        };
        return "no session on " + settings.channel() + " " + deadline.text() + " (" + state + "): "
                + deadline.cause(furthestSinceNs, what);
    }

    private void transitionTo(final ConnectState next) {
        state = next;
        if (next.code() > furthest.code()) {
            furthest = next;
            furthestSinceNs = settings.nanoClock().nanoTime();
            deadline = deadline.ofStep(furthestSinceNs);
        }
    }
}
