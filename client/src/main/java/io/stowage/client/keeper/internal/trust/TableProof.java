package io.stowage.client.keeper.internal.trust;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.keeper.internal.listing.DiskSurvey;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.client.space.internal.KeeperChannel.Claim;
import io.stowage.codecs.TableState;
import io.stowage.codecs.wire.TableVersions;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.collections.Hashing;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Proves to the server that the table is this extent manager's newest: presents its {@link TableIdentity} when
 * connecting, and records a new version after changes. Each version is saved in the table before it is sent.
 */
@SuppressWarnings("doclint:missing")
public final class TableProof {
    private static final long MIN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The progress of {@link #unsaved}. */
    private enum Save {
        NOT_TRIED,
        PENDING,
        FAILED
    }

    private final TableAccess table;
    private final LongSupplier random;

    /** Names a table that has no identity yet. */
    private final long contentVersion;

    /** Null if the table cannot store an identity. */
    private @Nullable TableIdentity saved;

    private @Nullable TableIdentity unsaved;
    private Save progress = Save.NOT_TRIED;
    private @Nullable DiskSurvey survey;

    /** The extents that changed after the last version was submitted, and those that it covers until it is recorded. */
    private LongHashSet changed = new LongHashSet();

    private LongHashSet recording = new LongHashSet();
    private boolean isChanged;
    private boolean isAccepted;
    private boolean isStartRecorded;
    private boolean isProven;
    private @Nullable Long savedAtNs;
    /** The last version that this keeper has saved and the server, if it checks tables, has recorded. */
    private long recordedVersion;

    private long minChanges;

    /** Creates the proof for a table with these extents. The survey runs only if it has neither extents nor identity. */
    public TableProof(
            final TableAccess table,
            final @Nullable TableIdentity identity,
            final Collection<Extent> extents,
            final DiskSurvey survey,
            final LongSupplier random) {
        this.table = table;
        this.random = random;
        saved = identity;
        final boolean isUnassigned = TableIdentity.UNASSIGNED.equals(identity);
        this.survey = isUnassigned && extents.isEmpty() ? survey : null;
        final long hash = isUnassigned
                ? extents.stream()
                        .mapToLong(each -> Hashing.hash(each.hashCode()))
                        .sum()
                : 0;
        contentVersion = TableVersions.of(0, hash | 1);
    }

    /** Returns what to present to the server, or null while the disks are being listed for an empty table. */
    public @Nullable Claim claim(final long nowNs) {
        if (saved == null) {
            return Claim.NONE;
        }
        if (!saved.equals(TableIdentity.UNASSIGNED)) {
            return claimOf(saved);
        }
        if (survey == null) {
            return new Claim(TableState.UNMARKED, 0, 0, contentVersion, List.of());
        }
        if (!survey.poll(nowNs)) {
            return null;
        }
        final TableState state = survey.hasFoundSegments() ? TableState.EMPTY_WITH_SEGMENTS : TableState.EMPTY;
        return new Claim(state, 0, 0, contentVersion, survey.silent());
    }

    private static Claim claimOf(final TableIdentity identity) {
        return new Claim(TableState.IDENTIFIED, identity.sender(), identity.id(), identity.version(), List.of());
    }

    /** Handles an accepted connection. The id and version are those that the server had recorded; 0 if none. */
    public void onAccepted(final int sender, final long recordedId, final long recordedVersion) {
        if (saved != null && !isAccepted) {
            final boolean isOwn = saved.sender() == sender && (recordedId == 0 || recordedId == saved.id());
            final long recorded = TableVersions.changes(recordedVersion);
            final long own = isOwn ? TableVersions.changes(saved.version()) : 0;
            isProven = isOwn && recordedId != 0 && (saved.version() == recordedVersion || own == recorded + 1);
            final long id = isOwn ? saved.id() : recordedId != 0 ? recordedId : (random.getAsLong() >>> 1) | 1;
            unsaved = successor(sender, id, Math.max(own, recorded));
        }
        isAccepted = true;
    }

    private TableIdentity successor(final int sender, final long id, final long changes) {
        return new TableIdentity(sender, id, TableVersions.of(Math.max(minChanges, changes + 1), random.getAsLong()));
    }

    public boolean hasIdentity() {
        return saved != null;
    }

    /** Returns a recorded version above {@code floor}. Otherwise returns 0, and arranges for one. */
    long recordedAbove(final long floor) {
        requireChanges(TableVersions.changes(floor) + 1);
        return recordedVersion > floor ? recordedVersion : 0;
    }

    /** Arranges for a version with at least this change count. */
    public void requireChanges(final long changes) {
        minChanges = Math.max(minChanges, changes);
    }

    public boolean isAccepted() {
        return isAccepted;
    }

    /** Returns whether the server recognised the table at startup, rather than having no record or being overruled. */
    public boolean isProven() {
        return isProven;
    }

    public void onInserted() {
        isChanged = true;
    }

    public void onChanged(final long extent) {
        isChanged = true;
        if (saved != null) {
            changed.add(extent);
        }
    }

    public boolean isStartRecorded() {
        return saved == null || isStartRecorded;
    }

    /** Returns whether the server, if it checks this table at all, would refuse a copy that lacks the extent's last change. */
    public boolean isRecorded(final long extent) {
        return isStartRecorded() && !changed.contains(extent) && !recording.contains(extent);
    }

    public int poll(final KeeperChannel channel, final long nowNs) {
        final boolean isDue = savedAtNs == null || nowNs - savedAtNs >= MIN_INTERVAL_NS;
        if (prepare(channel) && isDue) {
            savedAtNs = nowNs;
            save(channel);
            return progress == Save.FAILED ? 0 : 1;
        }
        return 0;
    }

    /** Records the remaining changes without a pause. Returns true while it waits for the table or the server. */
    public boolean flush(final KeeperChannel channel) {
        if (prepare(channel)) {
            save(channel);
        }
        return progress == Save.PENDING || channel.isRecording();
    }

    /** Returns whether there is a new version to save. */
    private boolean prepare(final KeeperChannel channel) {
        if (saved == null || !isAccepted || progress == Save.PENDING || channel.isRecording() || table.isReadOnly()) {
            return false;
        }
        if (unsaved == null) {
            isStartRecorded = true;
            recordedVersion = saved.version();
            if (!recording.isEmpty()) {
                recording = new LongHashSet();
            }
            if (!channel.checksTables()) {
                changed.clear();
            }
            if ((isChanged && channel.checksTables()) || TableVersions.changes(recordedVersion) < minChanges) {
                unsaved = successor(saved.sender(), saved.id(), TableVersions.changes(saved.version()));
            }
        }
        return unsaved != null;
    }

    private void save(final KeeperChannel channel) {
        final TableIdentity next = Objects.requireNonNull(unsaved);
        // A version covers only the changes that precede its first attempt, which may be in a backup even if it failed.
        if (progress == Save.NOT_TRIED) {
            recording = changed;
            changed = new LongHashSet();
            isChanged = false;
        }
        progress = Save.PENDING;
        table.saveIdentity(next, isStored -> {
            progress = isStored ? Save.NOT_TRIED : Save.FAILED;
            if (isStored) {
                saved = next;
                unsaved = null;
                survey = null;
                channel.record(claimOf(next), !isStartRecorded);
            }
        });
    }
}
