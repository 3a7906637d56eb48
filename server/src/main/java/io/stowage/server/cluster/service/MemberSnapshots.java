package io.stowage.server.cluster.service;

import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Publication;
import io.stowage.engine.Engine;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.lifecycle.ServerException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/** Writes a member's state to an Aeron Cluster snapshot, and reads it back. */
final class MemberSnapshots {
    private static final int FRAGMENT_LIMIT = 10;

    private MemberSnapshots() {}

    static void record(
            final ExclusivePublication publication,
            final IdleStrategy idle,
            final Engine engine,
            final ClusterSessions sessions) {
        new MemberSnapshotWriter((buffer, length) -> offer(publication, idle::idle, buffer, length))
                .write(engine, sessions);
    }

    static void read(final Image image, final IdleStrategy idle, final MemberSnapshotReader reader) {
        final FragmentAssembler assembler =
                new FragmentAssembler((buffer, offset, length, header) -> reader.onFrame(buffer, offset, length));
        while (!reader.isDone()) {
            final int fragments = image.poll(assembler, FRAGMENT_LIMIT);
            if (fragments == 0 && (image.isClosed() || image.isEndOfStream())) {
                break;
            }
            idle.idle(fragments);
        }
    }

    static void offer(
            final ExclusivePublication publication, final Runnable pause, final DirectBuffer buffer, final int length) {
        long result = publication.offer(buffer, 0, length);
        while (result < 0) {
            if (result == Publication.CLOSED
                    || result == Publication.MAX_POSITION_EXCEEDED
                    || result == Publication.NOT_CONNECTED) {
                throw new ServerException("the snapshot cannot be recorded (" + Publication.errorString(result)
                        + "); check the archive and its disk");
            }
            pause.run();
            result = publication.offer(buffer, 0, length);
        }
    }
}
