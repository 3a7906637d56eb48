package io.stowage.server.cluster.log;

import io.aeron.Aeron;
import io.stowage.server.aeron.IndexChecksums;
import io.stowage.server.host.Host;
import io.stowage.server.journal.JournalException;
import io.stowage.server.journal.JournalRetention;
import io.stowage.server.journal.JournalVerifier;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.server.snapshot.StorageStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Verifies all that a member stores, in the background and at a bounded rate. Others repair what it reports. */
public final class Scrubber implements AutoCloseable {
    private static final long TICK_MS = 1_000;
    private static final long MIN_REST_NS = 10_000_000_000L;
    private static final long STARTUP_DELAY_NS = 30_000_000_000L;
    private static final int REST_IN_PASSES = 30;
    private static final int BURST_BYTES = 1 << 20;
    private static final long BURST_PAUSE_MS = 16;

    private final LogFiles files;
    private final Host host;
    private final BooleanSupplier isStarting;
    private final Consumer<Throwable> stop;
    private final ArchiveCheck archive;
    private final PeriodicTask task;
    private long nextPassNs = System.nanoTime();
    private long indexBytes;
    private long burstBytes;

    public Scrubber(
            final LogFiles files,
            final Host host,
            final Aeron aeron,
            final BooleanSupplier isStarting,
            final Consumer<Throwable> stop) {
        this.isStarting = isStarting;
        this.stop = stop;
        this.files = files;
        this.host = host;
        archive = new ArchiveCheck(files, aeron.countersReader(), this::throttle);
        task = PeriodicTask.shared(TICK_MS, () -> tick(host.status().storage), host.errors());
        task.start();
    }

    private void tick(final StorageStatus status) {
        final Path catalog = files.catalog();
        // Writes to unlinked files still succeed. Without a journal, memory may hold the only copy of the state.
        if (Files.notExists(catalog) && JournalRetention.hasJournal(files.directory())) {
            stop.accept(new ServerException(catalog + " was deleted, so commands are no longer durable;"
                    + " start the member again, and it fetches the state from the leader"));
            return;
        }
        final long startNs = System.nanoTime();
        try {
            if (files.recordingLog().toFile().length() != indexBytes) {
                indexBytes = files.recordingLog().toFile().length();
                IndexChecksums.addMissing(files.recordingLog());
            }
            final boolean isUrgent = status.readableFrom.get() == StorageStatus.NEEDS_SNAPSHOT;
            // A pass would compete with the replay at startup.
            final long delayNs = isStarting.getAsBoolean() ? STARTUP_DELAY_NS : 0;
            if (status.wantsScrub.getAndSet(false) || isUrgent || startNs - nextPassNs >= delayNs) {
                scrub(status);
                final long passNs = status.isDamaged() || isUrgent ? 0 : System.nanoTime() - startNs;
                nextPassNs = System.nanoTime() + Math.max(MIN_REST_NS, REST_IN_PASSES * passNs);
            }
        } catch (final CancellationException closing) {
            // The next start begins a new pass.
        } catch (final IOException e) {
            host.errors().onError(e);
        }
    }

    /** The files are in use, so damage counts only if it is found again after a pause. */
    private void scrub(final StorageStatus status) throws IOException {
        final ArchiveCheck.Damage found = archive.run(true);

        if (found == null) {
            status.readableFrom.set(0);
        } else if (found.readableFrom() != status.readableFrom.get() && task.pause(TICK_MS)) {
            final ArchiveCheck.Damage again = archive.run(true);
            if (again != null && again.text().equals(found.text())) {
                report(found.text());
                files.write(LogFiles.DAMAGED, found.text());
                // A snapshot may have been taken between the two passes.
                status.readableFrom.set(again.readableFrom());
            }
        }
        final String journal = journalDamage(files.directory());
        if (journal != null && task.pause(TICK_MS) && journal.equals(journalDamage(files.directory()))) {
            report(journal);
            status.journalDamage.set(journal);
        }
    }

    private void report(final String damage) {
        LoggerFactory.getLogger(Scrubber.class).error("stored data is damaged: {}; check the disk", damage);
        host.errors().onError(new IOException(damage));
    }

    private @Nullable String journalDamage(final Path home) {
        try {
            String found = JournalVerifier.verify(home, (_, _, _, _, _, _, length) -> throttle(length))
                    .damage();
            for (final SnapshotStore.Checked snapshot : new SnapshotStore(home).check()) {
                found = snapshot.fault() == null ? found : snapshot.file().path() + ": " + snapshot.fault();
            }
            return found;
        } catch (final JournalException e) {
            return JournalRetention.hasJournal(home) ? e.getMessage() : null;
        }
    }

    private void throttle(final int bytes) {
        for (burstBytes += bytes; burstBytes >= BURST_BYTES; burstBytes -= BURST_BYTES) {
            if (!task.pause(BURST_PAUSE_MS)) {
                throw new CancellationException();
            }
        }
    }

    @Override
    public void close() {
        task.close(60 * TICK_MS);
    }
}
