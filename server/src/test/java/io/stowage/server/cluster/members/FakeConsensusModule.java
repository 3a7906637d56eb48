package io.stowage.server.cluster.members;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Counter;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.ClusterMembersExtendedResponseEncoder;
import io.aeron.cluster.codecs.ClusterMembersQueryDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.logbuffer.Header;
import io.stowage.server.config.IdleStrategyKind;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;

/**
 * A fake consensus module in a fixed election state. On its own thread, it replies to every members query that its own
 * member is the leader.
 */
final class FakeConsensusModule implements AutoCloseable {
    static final int MEMBER = 2;
    static final int REQUEST_STREAM_ID = 104;
    static final int RESPONSE_STREAM_ID = 105;
    static final String CHANNEL = "aeron:ipc?term-length=64k";

    private final Subscription requests;
    private final Publication responses;
    private final Counter election;
    private final MessageHeaderDecoder head = new MessageHeaderDecoder();
    private final ClusterMembersQueryDecoder query = new ClusterMembersQueryDecoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final Thread thread = new Thread(this::run);
    private volatile boolean isClosed;

    FakeConsensusModule(final Aeron aeron, final ElectionState state) {
        election = ClusterCounters.allocate(
                aeron, new ExpandableArrayBuffer(), "election state", AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID, 0);
        election.setRelease(state.code());
        requests = aeron.addSubscription(CHANNEL, REQUEST_STREAM_ID);
        responses = aeron.addPublication(CHANNEL, RESPONSE_STREAM_ID);
    }

    void start() {
        thread.start();
    }

    private void run() {
        final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
        while (!isClosed) {
            idle.idle(requests.poll(this::onRequest, 1));
        }
    }

    private void onRequest(final DirectBuffer frame, final int offset, final int length, final Header ignored) {
        head.wrap(frame, offset);
        query.wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH, head.blockLength(), head.version());
        final ClusterMembersExtendedResponseEncoder response = new ClusterMembersExtendedResponseEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .correlationId(query.correlationId())
                .currentTimeNs(0)
                .leaderMemberId(MEMBER)
                .memberId(MEMBER);
        response.activeMembersCount(0);
        response.passiveMembersCount(0);
        final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
        while (!isClosed
                && responses.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + response.encodedLength()) < 0) {
            idle.idle();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.closeAll(requests, responses, election);
    }
}
