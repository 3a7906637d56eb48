package io.stowage.system.client;

import io.stowage.client.OperatorClient;
import io.stowage.client.OperatorListener;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.codecs.Role;
import io.stowage.scenario.RequestLine;
import io.stowage.system.machine.Timeline;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One SDK client, over TLS or Aeron. It is never replaced, so it has to survive every fault by itself. */
final class SdkConnection implements Connection, OperatorListener {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long POLL_INTERVAL_MS = 10;

    private final OperatorClient client;
    private String lastFailure = "";
    private int leader = -1;
    private int member = -1;
    private boolean wasSent;
    private long awaitedId;
    private @Nullable DirectBuffer reply;

    SdkConnection(final SessionContext session) {
        client = OperatorClient.asyncConnect(session, TIMEOUT_NS, this);
    }

    @Override
    public Reply send(final String json) {
        wasSent = false;
        try {
            final JsonNode body = RequestLine.parse(json).run(Role.OPERATOR, this::exchange);
            return Reply.of(member, body);
        } catch (final StowageException failure) {
            return Reply.missing(member, wasSent, failure);
        }
    }

    private DirectBuffer exchange(final MutableDirectBuffer frame, final int length) {
        member = leader;
        awaitedId = client.offerCommand(frame, 0, length);
        if (awaitedId < 0) {
            throw new StowageException("not sent; " + lastFailure);
        }
        wasSent = true;
        while (awaitedId > 0) {
            poll();
        }
        if (reply == null) {
            throw new StowageException("no reply");
        }
        return reply;
    }

    @Override
    public void idle(final long durationMs) {
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(durationMs)) {
            poll();
        }
    }

    private void poll() {
        if (client.poll() == 0) {
            Timeline.sleep(POLL_INTERVAL_MS);
        }
    }

    @Override
    public boolean onReplyFrame(
            final long correlationId,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (correlationId == awaitedId) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            reply = new UnsafeBuffer(copy);
            // The SDK resends a query to a new leader.
            member = leader;
            awaitedId = 0;
        }
        return true;
    }

    @Override
    public void onUnknown(final long correlationId) {
        if (correlationId == awaitedId) {
            reply = null;
            awaitedId = 0;
        }
    }

    @Override
    public void onConnected(final StowageClient session) {
        leader = session.leaderMember();
        lastFailure = "";
    }

    @Override
    public void onLeaderChange(final int memberId) {
        leader = memberId;
    }

    @Override
    public void onDisconnected(final StowageException failure, final boolean isFinal) {
        lastFailure = (isFinal ? "gave up: " : "") + failure.getMessage();
    }

    @Override
    public void close() {
        client.close();
    }
}
