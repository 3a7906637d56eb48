package io.stowage.bench.production;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.StowageClient;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.local.Commander;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Sends setup commands without waiting for their replies, which are therefore not available. Any refusal throws. */
final class PipelinedCommander extends Commander {
    private static final int MAX_IN_FLIGHT = 1_024;

    private final StowageClient session;
    private final IdleStrategy idle = new SleepingMillisIdleStrategy();
    private final FrameReader reader = new FrameReader();
    private final ReplyHeaderDecoder header = new ReplyHeaderDecoder();
    private int inFlight;
    private String refusal = "";

    PipelinedCommander(final StowageClient session, final UUID clusterId) {
        cluster(clusterId.getMostSignificantBits(), clusterId.getLeastSignificantBits());
        this.session = session;
    }

    @Override
    protected void exchange(final long ignoredSessionId, final DirectBuffer buffer, final int length) {
        final long begunNs = System.nanoTime();
        while (inFlight >= MAX_IN_FLIGHT || session.offer(buffer, 0, length) <= 0) {
            poll(begunNs);
        }
        inFlight++;
    }

    void awaitReplies() {
        final long begunNs = System.nanoTime();
        while (inFlight > 0) {
            poll(begunNs);
        }
    }

    private void poll(final long begunNs) {
        idle.idle(session.poll(this::onFrame));
        if (!refusal.isEmpty()) {
            throw new BenchException("a command was refused during fleet setup: " + refusal);
        }
        if (session.state() != StowageClient.State.OPEN) {
            throw new BenchException("the session ended during fleet setup: " + session.lossText());
        }
        Wait.requireInTime("a reply during fleet setup", begunNs);
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        if (reader.wrap(frame, offset, length) && Templates.isReply(reader.templateId())) {
            inFlight--;
            header.wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH);
            if (header.result() != ResultCode.OK) {
                refusal = header.result() + " / " + header.reason();
            }
        }
        return true;
    }
}
