package io.stowage.server.cluster.service;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.stowage.server.cluster.log.OwnArchive;
import io.stowage.server.lifecycle.ServerException;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.concurrent.status.CountersReader;

/** Writes the parts of snapshots to the member's archive. Confined to one thread, except for {@link #cancel}. */
final class SnapshotRecorder {
    /** The archive's one thread flushes the log too. Each command waits for at most this much of a snapshot. */
    private static final long WINDOW_BYTES = 256 << 10;

    private final OwnArchive own;
    private volatile boolean isCancelled;

    SnapshotRecorder(final OwnArchive own) {
        this.own = own;
    }

    AeronArchive connect() {
        return own.connect();
    }

    /** Records the messages that {@code part} writes, and returns the ID of the finished recording. */
    long record(
            final AeronArchive archive,
            final String channel,
            final int streamId,
            final Consumer<MemberSnapshotWriter.Sink> part) {
        final Aeron client = archive.context().aeron();
        final CountersReader counters = client.countersReader();
        try (ExclusivePublication publication = client.addExclusivePublication(channel, streamId)) {
            final int session = publication.sessionId();
            final long subscription = archive.startRecording(
                    ChannelUri.addSessionId(channel, session), streamId, SourceLocation.LOCAL, true);
            await(() -> {
                archive.checkForErrorResponse();
                return RecordingPos.findCounterIdBySession(counters, session, archive.archiveId()) >= 0;
            });
            final int counter = RecordingPos.findCounterIdBySession(counters, session, archive.archiveId());
            final long id = RecordingPos.getRecordingId(counters, counter);
            final LongConsumer awaitRecorded = position -> await(() -> {
                if (client.isClosed() || !RecordingPos.isActive(counters, counter, id)) {
                    throw new ServerException("the archive has stopped recording it; check the disk");
                }
                return counters.getCounterValue(counter) >= position;
            });
            part.accept((buffer, length) -> {
                awaitRecorded.accept(publication.position() - WINDOW_BYTES);
                MemberSnapshots.offer(publication, this::pause, buffer, length);
            });
            awaitRecorded.accept(publication.position());
            archive.stopRecording(subscription);
            await(() -> archive.getStopPosition(id) != AeronArchive.NULL_POSITION);
            return id;
        }
    }

    void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            pause();
        }
    }

    private void pause() {
        if (isCancelled) {
            throw new CancellationException();
        }
        own.pause();
    }

    /** Makes each wait fail from now on. */
    void cancel() {
        isCancelled = true;
    }

    boolean isCancelled() {
        return isCancelled;
    }
}
