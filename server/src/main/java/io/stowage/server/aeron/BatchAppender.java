package io.stowage.server.aeron;

import io.aeron.Publication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.stowage.server.relay.Batch;
import io.stowage.server.relay.BatchLayout;
import io.stowage.server.relay.RelayLink;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends the TLS listener's batches to the leader's log, as Aeron would append a client's messages. Their session is
 * never opened, so a new leader needs no handshake, and an old one leaves nothing behind. Runs on the consensus module's
 * thread.
 */
final class BatchAppender {
    private final RelayLink link;
    private final UnsafeBuffer header = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]);
    private final SessionMessageHeaderEncoder encoder = new SessionMessageHeaderEncoder();

    BatchAppender(final RelayLink link) {
        this.link = link;
        encoder.wrapAndApplyHeader(header, 0, new MessageHeaderEncoder()).clusterSessionId(BatchLayout.SESSION_ID);
    }

    /** Call between two duty cycles of a leader whose election has ended. */
    void append(final ConsensusModule.Context module, final Publication log) {
        // Nothing may follow the entry that starts a snapshot or a shutdown.
        if (module.moduleStateCounter().getPlain() != ConsensusModule.State.ACTIVE.code()) {
            return;
        }
        final long term = module.leadershipTermIdCounter().getPlain();
        for (Batch batch = link.oldestBatch(); batch != null; batch = link.oldestBatch()) {
            // A batch of an earlier term is dropped, because another leader may have acknowledged later commands.
            if (batch.term() == term && offer(module, log, batch.length(), batch.buffer()) < 0) {
                return;
            }
            link.removeOldestBatch();
        }
    }

    /** Appends a batch without records, and returns the position after it, or a negative number if the log is full. */
    long appendEmpty(final ConsensusModule.Context module, final Publication log) {
        return offer(module, log, 0, header);
    }

    private long offer(
            final ConsensusModule.Context module, final Publication log, final int length, final DirectBuffer records) {
        encoder.leadershipTermId(module.leadershipTermIdCounter().getPlain())
                .timestamp(module.clusterClock().time());
        long result;
        do {
            result = log.offer(header, 0, header.capacity(), records, 0, length, null);
        } while (result == Publication.ADMIN_ACTION);
        return result;
    }
}
