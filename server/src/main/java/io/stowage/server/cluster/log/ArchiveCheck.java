package io.stowage.server.cluster.log;

import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterException;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.aeron.Recording;
import io.stowage.server.snapshot.StorageStatus;
import java.io.IOException;
import java.util.function.IntConsumer;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the indexes, log and snapshots of a running archive. A concurrent purge or truncation looks like damage.
 *
 * @param onRead receives the length of each verified frame, and may pause.
 */
record ArchiveCheck(LogFiles files, CountersReader counters, IntConsumer onRead) {
    /** See {@link StorageStatus#readableFrom}. */
    record Damage(String text, long readableFrom) {}

    /** Returns the first damage, or null. Unless {@code isFull}, it skips what precedes the newest snapshot. */
    @Nullable
    Damage run(final boolean isFull) {
        try (RecordingLog index = new RecordingLog(files.cluster().toFile(), false)) {
            String found = files.indexDamage(false);
            final long log = index.findLastTermRecordingId();
            if (found != null || log < 0) {
                return found == null ? null : new Damage(found, StorageStatus.LOG_READABLE);
            }
            final ArchiveCatalog catalog = new ArchiveCatalog(files.archive());
            final RecordingLog.Entry newest = index.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            final long start = newest == null ? 0 : newest.logPosition;
            found = scan(catalog.recording(log), start, Long.MAX_VALUE);
            for (final RecordingLog.Entry part : index.entries()) {
                final Recording recording = catalog.recording(part.recordingId);
                final boolean isWanted = part.logPosition == start || (isFull && recording != null);
                if (found == null && part.isValid && part.recordingId != log && isWanted) {
                    found = scan(recording, 0, Long.MAX_VALUE);
                }
            }
            if (found != null) {
                return new Damage(found, StorageStatus.NEEDS_SNAPSHOT);
            }
            found = isFull ? scan(catalog.recording(log), 0, start) : null;
            return found == null ? null : new Damage(found, start);
        } catch (final IOException | ClusterException e) {
            return new Damage("the log in " + files.directory() + " is unreadable: " + e, StorageStatus.NEEDS_SNAPSHOT);
        }
    }

    private @Nullable String scan(final @Nullable Recording recording, final long from, final long to) {
        if (recording == null) {
            return "a recording is missing in " + files.archive();
        }
        final int counter = RecordingPos.findCounterIdByRecording(counters, recording.id(), -1);
        final long start = Math.max(from, recording.start());
        final long end = Math.min(to, counter < 0 ? recording.stop() : counters.getCounterValue(counter));
        try {
            final long valid =
                    end <= start ? end : recording.scan(start, end, (in, at) -> onRead.accept(in.getInt(at)));
            return valid >= end ? null : recording.segment(valid) + " is damaged at position " + valid;
        } catch (final IOException e) {
            return "recording " + recording.id() + " in " + files.archive() + " cannot be read: " + e;
        }
    }
}
