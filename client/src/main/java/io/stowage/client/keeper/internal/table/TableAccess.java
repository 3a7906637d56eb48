package io.stowage.client.keeper.internal.table;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.table.TableChange.Kind;
import io.stowage.client.keeper.internal.table.TableChange.Origin;
import io.stowage.codecs.ApplicationCall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Wraps all calls to the application's extent table after startup, and handles their exceptions. A failed read throws
 * {@link TableUnavailableException}.
 *
 * <p>An extent has at most one open {@link TableChange}. While that is pending, reads return the entry from before it,
 * even if the table already shows the new one. The keeper's view thus changes together with its indexes.
 *
 * <p>A change that fails with an exception other than {@link IOException} may have been stored in memory, on disk or
 * both. Its extent is then <i>in doubt</i> and cannot be read, so none of its segments is copied or deleted. This is
 * resolved by reading the extent back and saving or removing it again.
 *
 * <p>A table may store its changes strictly in order, so a change that a write waits for is behind all open ones. Each
 * kind of bulk work therefore gets only a few slots, and the rest of it waits in the keeper.
 */
@SuppressWarnings("doclint:missing")
public final class TableAccess {
    /** Once calls take this long, nothing is started that would make writes wait for the table. */
    public static final long UNRESPONSIVE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int RESOLVED_PER_POLL = 16;

    private static final int MAX_ALLOCATIONS = 256;

    /** The limit for deletions and salvages together. */
    private static final int MAX_BULK_CHANGES = 64;

    /** The keeper's own changes have their own limit, so that allocations cannot starve repairs. */
    private static final int MAX_OWN_CHANGES = 64;

    /** While no write is admitted, as at startup, larger commits only shorten that time. */
    private static final int MAX_OWN_CHANGES_WITHOUT_WRITES = 1_024;

    private final ExtentTable table;
    private final CallDispatcher calls;
    private final Lease lease;
    private final TableCalls storage;
    private final DeletionRecords deletions;
    private final int maxRequestedChanges;
    private final boolean recordsWritesItself;

    /** The changes that are pending or in doubt, by extent. */
    private final Long2ObjectHashMap<TableChange> open = new Long2ObjectHashMap<>();

    /** The number of deletions that wait in the keeper, by extent. */
    private final Long2LongCounterMap waitingRemovals = new Long2LongCounterMap(0);

    private final DeadlineQueue<Long> retries = new DeadlineQueue<>();

    /**
     * Extents whose change ended with an unknown outcome since the last poll. The next poll schedules their read-back,
     * because the time is not known before the first.
     */
    private final Queue<Long> unscheduled = new ArrayDeque<>();

    private LongConsumer endListener = ignored -> {};
    private Consumer<Extent> uncheckedListener = ignored -> {};
    private BiConsumer<Extent, Extent> discardedListener = (discarded, kept) -> {};
    private int ownChanges;
    private int openInserts;
    private int pendingIdentities;
    private long nowNs;

    public TableAccess(
            final ExtentTable table, final CallDispatcher calls, final Lease lease, final KeeperSettings settings) {
        this.table = table;
        this.calls = calls;
        this.lease = lease;
        storage = new TableCalls(table, calls, settings.hasAsyncTableChanges);
        deletions = new DeletionRecords(storage);
        maxRequestedChanges = settings.maxPendingTableChanges;
        recordsWritesItself = overrides("recordWriteAsync", long.class, long.class);
    }

    /**
     * Sets the listeners for changes whose outcome was not known at once.
     *
     * @param ended receives the id of each existing extent that has ceased to be {@link #isChanging changing}.
     * @param unchecked receives an extent that disk comparisons may have skipped meanwhile, in place of that.
     * @param discarded receives the entry of a save in doubt that has not taken effect, and the entry that stays.
     */
    public void setListeners(
            final LongConsumer ended, final Consumer<Extent> unchecked, final BiConsumer<Extent, Extent> discarded) {
        discardedListener = discarded;
        endListener = ended;
        uncheckedListener = unchecked;
    }

    /** Fails all further changes, because another keeper may own the table now. */
    public void makeReadOnly(final Exception cause) {
        storage.makeReadOnly(cause);
    }

    public boolean isReadOnly() {
        return storage.isReadOnly();
    }

    /** Keeps another keeper from starting on this table object while changes of this one are pending. */
    public void close() {
        storage.close();
    }

    /** Returns false if an outage of an asynchronous table may have gone unnoticed for more than a moment. */
    public boolean hasJustStored() {
        return storage.hasJustStored();
    }

    public boolean isAsync() {
        return storage.isAsync();
    }

    /** Returns whether the table has needed seconds for its calls. A change would probably take as long. */
    public boolean isUnresponsive() {
        return storage.isUnresponsive();
    }

    public boolean overridesPolicy() {
        return overrides("policy", Extent.class);
    }

    public boolean overridesSaveTogether() {
        return overrides("saveTogether", Collection.class);
    }

    private boolean overrides(final String method, final Class<?>... parameters) {
        try {
            return !table.getClass()
                    .getMethod(method, parameters)
                    .getDeclaringClass()
                    .equals(ExtentTable.class);
        } catch (final NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    // Open changes

    /** Returns how many asynchronous changes are pending or in doubt, including that of the identity. */
    public int asyncChanges() {
        return isAsync() ? open.size() + pendingIdentities : 0;
    }

    /** Returns whether the extent has a change that is pending or in doubt. No other may be submitted until it ends. */
    public boolean hasOpenChange(final long id) {
        return open.containsKey(id);
    }

    /** Returns whether the extent's entry may be about to differ from what the keeper reads. */
    public boolean isChanging(final long id) {
        final TableChange change = open.get(id);
        return change != null && change.kind != Kind.FLUSH;
    }

    /** Returns whether writes to the extent must wait for the outcome of a change. */
    public boolean holdsWrites(final long id) {
        final TableChange change = open.get(id);
        return (change != null && change.holdsWrites()) || waitingRemovals.containsKey(id);
    }

    /** Counts the deletions of an extent that wait for their turn. They hold its writes like a pending removal. */
    void countWaitingRemovals(final long id, final int delta) {
        waitingRemovals.addAndGet(id, delta);
    }

    public boolean isPending(final long id) {
        final TableChange change = open.get(id);
        return change != null && change.isPending();
    }

    public boolean isInserting(final long id) {
        final TableChange change = open.get(id);
        return change != null && change.kind == Kind.INSERT && change.isPending();
    }

    /** Returns the change that a further one must wait for, or null. A blocking table resolves one in doubt instead. */
    @Nullable
    TableChange awaitedChange(final long id) {
        return isAsync() ? open.get(id) : null;
    }

    /** Returns how many more changes of the application may be submitted now. Only stale marks may take all slots. */
    int freeSlots() {
        return isAsync() ? maxRequestedChanges - (open.size() - ownChanges) : Integer.MAX_VALUE;
    }

    /** Returns how many more new extents may be submitted now. */
    public int freeAllocationSlots() {
        final int limit = Math.min(MAX_ALLOCATIONS, Math.ceilDiv(maxRequestedChanges, 2));
        return isAsync() ? Math.min(freeSlots(), limit - openInserts) : Integer.MAX_VALUE;
    }

    /** Returns how many deletions and salvages may be open at a time. */
    int maxBulkChanges() {
        return isAsync() ? Math.min(MAX_BULK_CHANGES, Math.ceilDiv(maxRequestedChanges, 4)) : Integer.MAX_VALUE;
    }

    /**
     * Returns whether the keeper may submit another change of its own. Copies need not ask: their number is limited.
     *
     * @param collected the number of changes that the caller has collected, but not submitted yet.
     */
    public boolean acceptsOwnChange(final int collected) {
        final int count = ownChanges + collected;
        return !isAsync()
                || count < MAX_OWN_CHANGES
                || (count < MAX_OWN_CHANGES_WITHOUT_WRITES && !lease.admitsWrites());
    }

    /** Notes the pending changes that give an extent a segment on this chunk, which the chunk's checks will miss. */
    public void onChunkChanged(final int chunk) {
        for (final TableChange change : open.values()) {
            change.hasMissedChunkChange |= change.after != null && change.after.indexOf(chunk) >= 0;
        }
    }

    // Reads

    public @Nullable Extent extent(final long id) {
        final TableChange change = open.get(id);
        if (change == null) {
            return lookUp(id);
        }
        if (change.isInDoubt()) {
            throw new TableUnavailableException(change.failure());
        }
        // Writes may have raised the generation.
        final Extent shown = change.holdsWrites() ? null : lookUp(id);
        return shown == null || change.before == null
                ? change.before
                : change.before.withGeneration(shown.generation());
    }

    /**
     * Looks up an extent like {@link #extent}, but returns the entry from before a change in doubt. Its replicas can be
     * read, because no write begins and no segment is deleted until the outcome is known.
     */
    public @Nullable Extent extentToRead(final long id) {
        final TableChange change = open.get(id);
        if (change == null || !change.isInDoubt()) {
            return extent(id);
        }
        final Extent before = change.before;
        if (before == null || (change.after != null && change.after.generation() != before.generation())) {
            return before;
        }
        // A write that was open may have raised the generation.
        final Extent shown = lookUp(id);
        return shown == null ? before : before.withGeneration(shown.generation());
    }

    /**
     * Looks up an extent that the application wants to change, or returns null if it does not exist. An earlier change
     * in doubt is resolved first, without waiting for the next retry. The extent must have no {@link #awaitedChange}.
     */
    @Nullable
    Extent extentToChange(final long id) throws IOException {
        try {
            resolve(id);
            return extent(id);
        } catch (final TableUnavailableException unavailable) {
            final Throwable cause = Objects.requireNonNull(unavailable.getCause());
            throw new IOException("the table fails for extent " + id + ": " + CallDispatcher.describe(cause), cause);
        }
    }

    private @Nullable Extent lookUp(final long id) {
        try {
            final Extent extent = table.extent(id);
            calls.failures().onSuccess(ApplicationCall.LOOKUP, id);
            return extent;
        } catch (final Exception | Error failure) {
            throw unavailable(ApplicationCall.LOOKUP, "read extent ", id, failure);
        }
    }

    public ExtentPolicy policy(final Extent extent) {
        try {
            final ExtentPolicy policy = Objects.requireNonNull(
                    table.policy(extent), "the policy is null; return ExtentPolicy.NONE instead");
            calls.failures().onSuccess(ApplicationCall.POLICY, extent.id());
            return policy;
        } catch (final Exception | Error failure) {
            throw unavailable(ApplicationCall.POLICY, "read the policy of extent ", extent.id(), failure);
        }
    }

    /**
     * Returns an extent's policy, or the empty policy if the table throws. Used for work that must proceed regardless.
     */
    public ExtentPolicy policyOrNone(final Extent extent) {
        try {
            return policy(extent);
        } catch (final TableUnavailableException ignored) {
            return ExtentPolicy.NONE;
        }
    }

    /** Returns whether {@link #wasDeleted} can answer, or fail, now. If not, the table is asked: try in a later poll. */
    public boolean isDeletionAnswered(final long id) {
        return deletions.isAnswered(id);
    }

    public boolean wasDeleted(final long id) {
        return deletions.wasDeleted(id);
    }

    private TableUnavailableException unavailable(
            final ApplicationCall call, final String action, final long id, final Throwable failure) {
        calls.onThrown(call, id, failure);
        calls.reportThrottled(action + id, failure);
        return new TableUnavailableException(failure);
    }

    // Changes. Each throws TableUnavailableException if the extent has an open one.

    /** Saves a new extent. Unless it is known not to be stored, the caller must keep its space reserved. */
    TableChange insert(final Extent extent) {
        return submit(insertionOf(extent));
    }

    private static TableChange insertionOf(final Extent extent) {
        return new TableChange(extent.id(), Kind.INSERT, null, extent, Origin.APPLICATION);
    }

    /** Saves new extents like {@link #insert}, in one commit if possible. Returns their changes in the same order. */
    List<TableChange> insertAll(final List<Extent> batch) {
        final List<TableChange> changes = new ArrayList<>(batch.size());
        batch.forEach(extent -> changes.add(insertionOf(extent)));
        if (batch.size() == 1 || !storage.savesBatches()) {
            changes.forEach(this::submit);
            return changes;
        }
        final Throwable failure = storage.saveTogether(batch);
        if (failure instanceof IOException) {
            // One extent may be the cause, so each is tried separately.
            storage.report(ApplicationCall.SAVE, "save " + batch.size() + " extents together", failure);
            changes.forEach(this::submit);
            return changes;
        }
        if (failure != null) {
            calls.onThrown(ApplicationCall.SAVE, batch.getFirst().id(), failure);
        }
        changes.forEach(change -> onAnswer(change, failure));
        return changes;
    }

    /** Saves a changed extent, or removes it if {@code after} is null. The table has just returned {@code before}. */
    TableChange write(final Extent before, final @Nullable Extent after, final Origin origin) {
        return submit(new TableChange(before.id(), after == null ? Kind.REMOVAL : Kind.UPDATE, before, after, origin));
    }

    /** Saves an extent that the table has just returned, to make its generation durable. */
    public TableChange saveAgain(final Extent extent) {
        return submit(new TableChange(extent.id(), Kind.FLUSH, extent, extent, Origin.KEEPER));
    }

    /** Saves extents of which only the generation changes, so that either outcome is valid. A failure is only reported. */
    public void saveGenerations(final List<Raise> batch) {
        if (batch.isEmpty() || isReadOnly()) {
            return;
        }
        // If the batch fails, one extent may be the cause.
        if (!storage.savesBatches()
                || storage.saveTogether(batch.stream().map(Raise::after).toList()) != null) {
            for (final Raise raise : batch) {
                submit(new TableChange(raise.before.id(), Kind.GENERATION, raise.before, raise.after(), Origin.KEEPER));
            }
        }
    }

    /** Starts to record a write's generation. Returns null if that must wait, because it would undo an open change. */
    public @Nullable CompletableFuture<Void> recordWrite(final long id, final long generation) {
        return recordsWritesItself || !open.containsKey(id) ? storage.recordWrite(id, generation) : null;
    }

    /** An entry that the table has just returned, and its new generation. */
    public record Raise(Extent before, long generation) {
        Extent after() {
            return before.withGeneration(generation);
        }
    }

    /** Saves the identity. {@code outcome} receives whether it is known to be stored. A failure is reported. */
    public void saveIdentity(final TableIdentity identity, final TableChange.Outcome outcome) {
        pendingIdentities++;
        storage.saveIdentity(identity, (ignored, failure) -> {
            pendingIdentities--;
            if (failure != null) {
                storage.report(ApplicationCall.SAVE, "save the table's identity", failure);
            }
            outcome.onKnown(failure == null);
        });
    }

    private TableChange submit(final TableChange change) {
        if (open.containsKey(change.id)) {
            throw new TableUnavailableException(
                    new IllegalStateException("another change of extent " + change.id + " is pending"));
        }
        storage.store(
                change.id,
                change.after,
                change.origin == Origin.BLOCKING_CALL,
                (ignored, failure) -> onAnswer(change, failure));
        if (change.isPending()) {
            keepOpen(change);
        }
        return change;
    }

    private void keepOpen(final TableChange change) {
        if (open.put(change.id, change) == null) {
            countOpen(change, 1);
        }
    }

    private void countOpen(final TableChange change, final int delta) {
        if (change.origin == Origin.KEEPER) {
            ownChanges += delta;
        } else if (change.kind == Kind.INSERT) {
            openInserts += delta;
        }
    }

    private void onAnswer(final TableChange change, final @Nullable Throwable failure) {
        if (failure == null) {
            end(change, true, change.after);
            return;
        }
        change.onFailure(failure);
        final boolean isInDoubt = !(failure instanceof IOException) && isInDoubtAfterFailure(change);
        // An allocation in doubt does not fail, so nobody else would see the cause.
        if (change.origin == Origin.KEEPER || (isInDoubt && change.kind == Kind.INSERT)) {
            report(change);
        }
        if (isInDoubt) {
            keepOpen(change);
            unscheduled.add(change.id);
            change.onInDoubt();
        } else {
            end(change, false, change.before);
        }
    }

    private boolean isInDoubtAfterFailure(final TableChange change) {
        return switch (change.kind) {
            case UPDATE, REMOVAL -> true;
            case GENERATION, FLUSH -> false;
            // A blocking allocation fails if its extent is absent. If that appears after a restart, it has no data, and
            // its space is counted then.
            case INSERT -> isAsync() || !isKnownAbsent(change.id);
        };
    }

    private boolean isKnownAbsent(final long id) {
        try {
            return lookUp(id) == null;
        } catch (final TableUnavailableException ignored) {
            return false;
        }
    }

    private void report(final TableChange change) {
        storage.report(
                ApplicationCall.SAVE,
                (change.after == null ? "remove extent " : "save extent ") + change.id,
                change.failure());
    }

    /** Ends a change. {@code entry} is what the table has now. */
    private void end(final TableChange change, final boolean isStored, final @Nullable Extent entry) {
        final boolean isUnchecked = change.isInDoubt() || change.hasMissedChunkChange;
        final boolean wasOpen = open.remove(change.id) != null;
        if (wasOpen) {
            countOpen(change, -1);
        }
        if (change.kind == Kind.REMOVAL) {
            deletions.forget(change.id);
        }
        change.onKnown(isStored);
        if (entry != null && isUnchecked) {
            uncheckedListener.accept(entry);
        } else if (wasOpen && change.before != null) {
            endListener.accept(change.id);
        }
    }

    public int poll(final long timeNs) {
        nowNs = timeNs;
        deletions.poll(nowNs);
        final int answers = storage.poll(nowNs);
        if (isReadOnly()) {
            return answers;
        }
        for (Long id; (id = unscheduled.poll()) != null; ) {
            retries.add(id, nowNs);
        }
        int work = 0;
        for (Long id; work < RESOLVED_PER_POLL && (id = retries.pollDue(nowNs)) != null; work++) {
            try {
                resolve(id);
            } catch (final TableUnavailableException ignored) {
                retries.add(id, nowNs + TableUnavailableException.RETRY_NS);
            }
        }
        return answers + work;
    }

    private void resolve(final long id) {
        final TableChange change = open.get(id);
        if (change == null || change.state() != TableChange.State.IN_DOUBT) {
            return;
        }
        final Extent found = lookUp(id);
        // Only a removal would make a new extent's absence durable, and that may record its id as deleted.
        final Extent kept = found == null && change.kind == Kind.INSERT && isAsync() ? change.after : found;
        if (kept == null && change.after != null) {
            onResolved(change, null);
            return;
        }
        change.onResolving();
        storage.store(id, kept, false, (ignored, failure) -> {
            if (failure == null) {
                onResolved(change, kept);
            } else {
                change.onFailure(failure);
                report(change);
                change.onInDoubt();
                retries.add(id, nowNs + TableUnavailableException.RETRY_NS);
            }
        });
    }

    private void onResolved(final TableChange change, final @Nullable Extent entry) {
        retries.remove(change.id);
        final boolean isStored = isStored(change.after, entry);
        if (!isStored && change.after != null && entry != null) {
            discardedListener.accept(change.after, entry);
        }
        end(change, isStored, entry);
    }

    /**
     * Returns whether the extent read back matches the write. The generation is ignored, because the application may
     * have raised it meanwhile. A null {@code written} is a removal, which matches only a null {@code found}.
     */
    private static boolean isStored(final @Nullable Extent written, final @Nullable Extent found) {
        return written == null
                ? found == null
                : found != null && written.withGeneration(found.generation()).equals(found);
    }
}
