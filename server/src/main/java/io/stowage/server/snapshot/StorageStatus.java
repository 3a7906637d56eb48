package io.stowage.server.snapshot;

import io.stowage.engine.Engine;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What a server knows of damage in stored data, of snapshots and of backups, shared between threads. */
public final class StorageStatus {
    public static final long LOG_READABLE = 1;
    public static final long NEEDS_SNAPSHOT = Long.MAX_VALUE;

    /**
     * 0 if the archive is intact. Otherwise the log position from which it can be replayed, {@link #LOG_READABLE} if
     * only an index is damaged, or {@link #NEEDS_SNAPSHOT} until a snapshot supersedes the damage.
     */
    public final AtomicLong readableFrom = new AtomicLong();

    /** Why the journal must be replaced, or null. */
    public final AtomicReference<@Nullable String> journalDamage = new AtomicReference<>();

    public final AtomicReference<List<Integer>> damagedMembers = new AtomicReference<>(List.of());
    public final AtomicBoolean wantsScrub = new AtomicBoolean();

    /** The replicated log position of the cluster snapshot that this member last took or loaded. */
    public final AtomicLong snapshotPosition = new AtomicLong();

    /** A member completes these on its engine's thread, when its journal has every applied entry. */
    public final Queue<CompletableFuture<Engine>> snapshotRequests = new ConcurrentLinkedQueue<>();

    public final AtomicLong lastBackupMs = new AtomicLong();

    private final AtomicLong snapshotWantedAfter = new AtomicLong(-1);

    public StorageStatus() {}

    /** Asks for a cluster snapshot beyond a log position. The request lasts until there is one, whoever takes it. */
    public void requestSnapshotAfter(final long position) {
        snapshotWantedAfter.accumulateAndGet(position, Math::max);
    }

    public boolean isSnapshotRequested() {
        return snapshotPosition.get() <= snapshotWantedAfter.get();
    }

    /** Merges a stored or reported backup time. Times in the future, from a wrong clock, are dropped. */
    public void onBackup(final long timeMs) {
        final long nowMs = System.currentTimeMillis();
        lastBackupMs.updateAndGet(known -> Math.max(known > nowMs ? 0 : known, timeMs > nowMs ? 0 : timeMs));
    }

    public void onBackup() {
        lastBackupMs.set(System.currentTimeMillis());
    }

    public boolean isDamaged() {
        return readableFrom.get() != 0 || journalDamage.get() != null;
    }
}
