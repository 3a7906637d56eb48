package io.stowage.server.snapshot;

import io.stowage.engine.Engine;
import io.stowage.engine.snapshot.SnapshotCheck;
import io.stowage.engine.state.Limits;
import io.stowage.server.journal.JournalDurability;
import io.stowage.server.journal.JournalException;
import io.stowage.server.journal.JournalFailedException;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.replay.ReplayProgress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates a snapshot by replaying the journal onto the newest existing one, in a separate engine. The server's main
 * loop is never paused, and any process can do this, even while a server runs. It costs the memory of a second engine,
 * and the CPU time to replay the commands since the last snapshot.
 *
 * <p>A snapshot is never ahead of the durable journal: the journal is flushed before the snapshot is published,
 * whatever the server's sync level.
 */
public final class SnapshotMaker {
    private final Path home;
    private final SnapshotStore store;
    private final Supplier<SnapshotStore.Restored> start;

    public SnapshotMaker(final Path home, final Limits limits) {
        this(home, new SnapshotStore(home), () -> new SnapshotStore(home).restore(limits));
    }

    /**
     * Creates a snapshot maker for the data directory {@code home}. For each attempt, {@code start} supplies the engine
     * onto which the journal is replayed.
     */
    SnapshotMaker(final Path home, final SnapshotStore store, final Supplier<SnapshotStore.Restored> start) {
        this.home = home;
        this.store = store;
        this.start = start;
    }

    /**
     * The result of creating a snapshot.
     *
     * @param replayed the number of journal entries applied.
     * @param warnings one for each existing snapshot that could not be used.
     */
    public record Result(SnapshotFile file, long stateHash, long replayed, List<String> warnings) {
        public Result {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Publishes a snapshot of the state at the current end of the journal. If a server deletes the needed journal files
     * meanwhile, it has written a newer snapshot, and the replay restarts from that.
     *
     * @param progress called periodically; if it throws, nothing is published.
     * @throws SnapshotException if the snapshot cannot be written.
     * @throws io.stowage.server.journal.JournalException if the journal is damaged or cannot be read.
     */
    public Result make(final ReplayProgress progress) {
        SnapshotStore.Restored restored = start.get();
        while (true) {
            final long from = restored.engine().position();
            try (Engine engine = restored.engine()) {
                return replayAndPublish(engine, restored.warnings(), progress);
            } catch (final JournalFailedException e) {
                // A second flush could succeed without writing anything.
                throw e;
            } catch (final JournalException e) {
                restored = start.get();
                if (restored.engine().position() <= from) {
                    restored.engine().close();
                    throw e;
                }
            }
        }
    }

    /**
     * Publishes a snapshot of a member's running engine, without a replay. The engine's thread only freezes its
     * state; the calling thread writes it, and then flushes the journal and the file.
     */
    public static Result copy(final Path home, final StorageStatus storage, final ReplayProgress progress) {
        final SnapshotStore store = new SnapshotStore(home);
        try (SnapshotIntake file = new SnapshotIntake(home)) {
            final long position = file.capture(storage.snapshotRequests::add, () -> progress.onProgress(0, 0, 0));
            JournalDurability.force(home, store.newestPosition());
            final long stateHash = file.read(snapshot -> SnapshotCheck.stateHash(snapshot, 0));
            file.publish(position);
            return new Result(new SnapshotFile(store.file(position), position, file.length()), stateHash, 0, List.of());
        }
    }

    private Result replayAndPublish(final Engine engine, final List<String> warnings, final ReplayProgress progress) {
        final long from = engine.position();
        final JournalReplay.Result result = JournalReplay.run(home, engine, JournalReplay.TO_THE_END, progress);
        JournalDurability.force(home, from);
        return new Result(store.publish(engine), engine.stateHash(), result.entries(), warnings);
    }
}
