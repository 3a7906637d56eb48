package io.stowage.server.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.ClusterSessionEncoder;
import io.aeron.cluster.codecs.ClusterTimeUnit;
import io.aeron.cluster.codecs.ConsensusModuleDecoder;
import io.aeron.cluster.codecs.ConsensusModuleEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerEncoder;
import io.aeron.cluster.codecs.TimerEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableLong;

/**
 * Aeron's own state at a position of the log, in the messages of its snapshots. All of it follows from the log, so the
 * service can write it without stopping the consensus module.
 *
 * @param nextSessionId one more than the highest ID that the log has ever opened.
 * @param timers the deadline of each timer, by its ID.
 */
public record AeronSnapshot(
        long position,
        long term,
        long timeMs,
        int appVersion,
        long nextSessionId,
        List<ClientSession> sessions,
        Map<Long, Long> timers) {
    /** Where Aeron starts to number a service's own log entries. Stowage's service appends none. */
    private static final long NO_SERVICE_ENTRY = Long.MIN_VALUE;

    /** Reads {@link #nextSessionId} from the consensus module's part of a snapshot. */
    public static long nextSessionIdIn(final Recording part) throws IOException {
        final MutableLong found = new MutableLong();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        part.scan(part.start(), Long.MAX_VALUE, (frames, offset) -> {
            final int message = offset + DataHeaderFlyweight.HEADER_LENGTH;
            if (found.get() == 0
                    && !FrameDescriptor.isPaddingFrame(frames, offset)
                    && header.wrap(frames, message).templateId() == ConsensusModuleDecoder.TEMPLATE_ID) {
                found.set(new ConsensusModuleDecoder()
                        .wrapAndApplyHeader(frames, message, header)
                        .nextSessionId());
            }
        });
        if (found.get() == 0) {
            throw new IOException(part.segment(part.start()) + " lacks the next session ID");
        }
        return found.get();
    }

    /** Writes the consensus module's part. Each message starts at offset 0, and is passed with its length. */
    public void writeModule(final ObjIntConsumer<DirectBuffer> sink) {
        final Messages out = new Messages(sink);
        mark(out, ConsensusModule.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.BEGIN);
        out.send(new ConsensusModuleEncoder()
                .wrapAndApplyHeader(out.buffer, 0, out.header)
                .nextSessionId(nextSessionId)
                .nextServiceSessionId(NO_SERVICE_ENTRY + 1)
                .logServiceSessionId(NO_SERVICE_ENTRY)
                .pendingMessageCapacity(0)
                .encodedLength());
        for (final ClientSession session : sessions) {
            // The opening position only decides whether an election discards the session as uncommitted.
            out.send(new ClusterSessionEncoder()
                    .wrapAndApplyHeader(out.buffer, 0, out.header)
                    .clusterSessionId(session.id())
                    .correlationId(Aeron.NULL_VALUE)
                    .openedLogPosition(position)
                    .timeOfLastActivity(Aeron.NULL_VALUE)
                    .closeReason(CloseReason.NULL_VAL)
                    .responseStreamId(session.responseStreamId())
                    .responseChannel(session.responseChannel())
                    .encodedLength());
        }
        timers.forEach((id, deadlineMs) -> out.send(new TimerEncoder()
                .wrapAndApplyHeader(out.buffer, 0, out.header)
                .correlationId(id)
                .deadline(deadlineMs)
                .encodedLength()));
        mark(out, ConsensusModule.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.END);
    }

    /** Writes what precedes Stowage's own messages in the service's part. */
    public void writeServiceStart(final ObjIntConsumer<DirectBuffer> sink) {
        final Messages out = new Messages(sink);
        mark(out, ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.BEGIN);
        for (final ClientSession session : sessions) {
            out.send(new ClientSessionEncoder()
                    .wrapAndApplyHeader(out.buffer, 0, out.header)
                    .clusterSessionId(session.id())
                    .responseStreamId(session.responseStreamId())
                    .responseChannel(session.responseChannel())
                    .putEncodedPrincipal(session.encodedPrincipal(), 0, session.encodedPrincipal().length)
                    .encodedLength());
        }
        mark(out, ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.END);
    }

    private void mark(final Messages out, final long type, final SnapshotMark mark) {
        out.send(new SnapshotMarkerEncoder()
                .wrapAndApplyHeader(out.buffer, 0, out.header)
                .typeId(type)
                .logPosition(position)
                .leadershipTermId(term)
                .index(0)
                .mark(mark)
                .timeUnit(ClusterTimeUnit.MILLIS)
                .appVersion(appVersion)
                .encodedLength());
    }

    private record Messages(
            ObjIntConsumer<DirectBuffer> sink, ExpandableArrayBuffer buffer, MessageHeaderEncoder header) {
        Messages(final ObjIntConsumer<DirectBuffer> sink) {
            this(sink, new ExpandableArrayBuffer(), new MessageHeaderEncoder());
        }

        void send(final int bodyLength) {
            sink.accept(buffer, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
        }
    }
}
