package io.stowage.client.keeper.internal.table;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.codecs.ApplicationCall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Wraps all calls to the application's extent table after startup, and handles their exceptions. A failed read throws
 * {@link TableUnavailableException}.
 *
 * <p>A write that throws an exception other than {@link IOException} may have been stored in memory, on disk or both.
 * Its extent is then <i>in doubt</i> and cannot be read, so none of its segments is copied or deleted. This is resolved
 * by reading the extent back and saving or removing it again.
 */
@SuppressWarnings("doclint:missing")
public final class TableAccess {
    private static final int RESOLVED_PER_POLL = 16;

    /**
     * Receives whether a write was stored. Called exactly once: before the write returns or throws, or, for a write in
     * doubt, when that is resolved.
     */
    public interface Outcome {
        void onKnown(boolean isStored);
    }

    /**
     * A write to the table whose outcome is unknown.
     *
     * @param written the extent that was being saved; null for a removal.
     */
    private record InDoubtWrite(@Nullable Extent written, Throwable cause, Outcome outcome) {}

    private final ExtentTable table;
    private final CallDispatcher calls;
    private final Long2ObjectHashMap<InDoubtWrite> inDoubtWrites = new Long2ObjectHashMap<>();
    private final DeadlineQueue<Long> retries = new DeadlineQueue<>();

    /**
     * Extents whose write ended with an unknown outcome since the last poll. The next poll schedules their read-back,
     * because the time is not known before the first.
     */
    private final Queue<Long> unscheduled = new ArrayDeque<>();

    private Consumer<Extent> resolvedListener = ignored -> {};
    private @Nullable Exception readOnlyCause;

    public TableAccess(final ExtentTable table, final CallDispatcher calls) {
        this.table = table;
        this.calls = calls;
    }

    /**
     * Sets the listener that receives each existing extent once the unknown outcome of its write has been determined.
     */
    public void setResolvedListener(final Consumer<Extent> listener) {
        resolvedListener = listener;
    }

    /** Fails all further writes, because another keeper may own the table now. */
    public void makeReadOnly(final Exception cause) {
        readOnlyCause = cause;
    }

    public boolean isReadOnly() {
        return readOnlyCause != null;
    }

    public boolean overridesPolicy() {
        return overrides("policy", Extent.class);
    }

    public boolean overridesSaveTogether() {
        return overrides("saveTogether", Collection.class);
    }

    private boolean overrides(final String method, final Class<?> parameter) {
        try {
            return !table.getClass()
                    .getMethod(method, parameter)
                    .getDeclaringClass()
                    .equals(ExtentTable.class);
        } catch (final NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public boolean isInDoubt(final long id) {
        return inDoubtWrites.containsKey(id);
    }

    public @Nullable Extent extent(final long id) {
        final InDoubtWrite inDoubtWrite = inDoubtWrites.get(id);
        if (inDoubtWrite != null) {
            throw new TableUnavailableException(inDoubtWrite.cause);
        }

        return lookUp(id);
    }

    /**
     * Looks up an extent that the application wants to change, or returns null if it does not exist. An earlier write
     * with an unknown outcome is resolved first, without waiting for the next retry.
     */
    public @Nullable Extent extentToChange(final long id) throws IOException {
        try {
            resolve(id);
            return lookUp(id);
        } catch (final TableUnavailableException unavailable) {
            throw new IOException("the table fails for extent " + id + ": " + unavailable.getCause(), unavailable);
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
    ExtentPolicy policyOrNone(final Extent extent) {
        try {
            return policy(extent);
        } catch (final TableUnavailableException ignored) {
            return ExtentPolicy.NONE;
        }
    }

    public boolean wasDeleted(final long id) {
        try {
            final boolean wasDeleted = table.wasDeleted(id);
            calls.failures().onSuccess(ApplicationCall.WAS_DELETED, id);
            return wasDeleted;
        } catch (final Exception | Error failure) {
            throw unavailable(ApplicationCall.WAS_DELETED, "check the deletion of extent ", id, failure);
        }
    }

    private TableUnavailableException unavailable(
            final ApplicationCall call, final String action, final long id, final Throwable failure) {
        calls.onThrown(call, id, failure);
        calls.reportThrottled(action + id, failure);
        return new TableUnavailableException(failure);
    }

    /**
     * Saves a new extent. If this returns normally, the extent is stored or the outcome is unknown (in doubt), and the
     * caller must keep its space reserved.
     *
     * @param undo called if an extent in doubt turns out not to be stored.
     */
    void insert(final Extent extent, final Consumer<Extent> undo) throws IOException {
        try {
            store(extent.id(), extent);
        } catch (final IOException notStored) {
            throw notStored;
        } catch (final Exception | Error failure) {
            onUncertainInsert(extent, failure, undo);
        }
    }

    /** Saves new extents like {@link #insert}, but in one commit. Returns the failures of those not stored, by id. */
    public Map<Long, IOException> insertAll(final List<Extent> batch, final Consumer<Extent> undo) {
        Throwable uncertain = null;
        if (batch.size() > 1 && !isReadOnly()) {
            try {
                table.saveTogether(batch);
                batch.forEach(extent -> calls.failures().onSuccess(ApplicationCall.SAVE, extent.id()));
                return Map.of();
            } catch (final IOException notStored) {
                // One extent may be the cause, so each is tried separately.
                calls.reportThrottled("save " + batch.size() + " extents together", notStored);
            } catch (final Exception | Error failure) {
                calls.onThrown(ApplicationCall.SAVE, batch.getFirst().id(), failure);
                uncertain = failure;
            }
        }
        final Map<Long, IOException> failures = new HashMap<>();
        for (final Extent extent : batch) {
            try {
                if (uncertain == null) {
                    insert(extent, undo);
                } else {
                    onUncertainInsert(extent, uncertain, undo);
                }
            } catch (final IOException notStored) {
                failures.put(extent.id(), notStored);
            }
        }
        return Map.copyOf(failures);
    }

    private void onUncertainInsert(final Extent extent, final Throwable failure, final Consumer<Extent> undo)
            throws IOException {
        if (isKnownAbsent(extent.id())) {
            // If the extent appears after a restart, it has no data, and its space is counted then.
            throw new IOException(failure);
        }
        calls.reportThrottled("save extent " + extent.id(), failure);
        addInDoubt(extent.id(), new InDoubtWrite(extent, failure, isStored -> {
            if (!isStored) {
                undo.accept(extent);
            }
        }));
    }

    private boolean isKnownAbsent(final long id) {
        try {
            return lookUp(id) == null;
        } catch (final TableUnavailableException ignored) {
            return false;
        }
    }

    /**
     * Saves a changed extent, or removes it if {@code extent} is null. An unchecked exception from the table leaves the
     * outcome unknown until the extent is read back, and is rethrown as an {@link IOException}. {@code outcome}
     * receives whether the change was stored, as soon as that is known.
     */
    void write(final long id, final @Nullable Extent extent, final Outcome outcome) throws IOException {
        try {
            store(id, extent);
        } catch (final IOException notStored) {
            outcome.onKnown(false);
            throw notStored;
        } catch (final Exception | Error failure) {
            addInDoubt(id, new InDoubtWrite(extent, failure, outcome));
            throw new IOException(failure);
        }
        outcome.onKnown(true);
    }

    /**
     * Saves an extent that the table has just returned, to make it durable. A failure is reported and thrown as
     * {@link TableUnavailableException}; it does not leave the stored layout uncertain, because no segment changes.
     */
    public void saveAgain(final Extent extent) {
        storeAgain(extent.id(), extent);
    }

    /** Saves extents of which only the generation changes, so that either outcome is valid. A failure is only reported. */
    public void saveGenerations(final List<Extent> batch) {
        try {
            if (!batch.isEmpty() && !isReadOnly()) {
                table.saveTogether(batch);
            }
        } catch (final Exception | Error failure) {
            // One extent may be the cause.
            for (final Extent extent : batch) {
                try {
                    saveAgain(extent);
                } catch (final TableUnavailableException ignored) {
                    // It has been reported, and the caller retries.
                }
            }
        }
    }

    /** Returns whether the identity is known to be stored. A failure is reported. */
    public boolean saveIdentity(final TableIdentity identity) {
        try {
            table.saveTableIdentity(identity);
            calls.failures().onSuccess(ApplicationCall.SAVE, 0);
            return true;
        } catch (final Exception | Error failure) {
            calls.onThrown(ApplicationCall.SAVE, 0, failure);
            calls.reportThrottled("save the table's identity", failure);
            return false;
        }
    }

    private void storeAgain(final long id, final @Nullable Extent extent) {
        try {
            store(id, extent);
        } catch (final Exception | Error failure) {
            calls.reportThrottled((extent == null ? "remove extent " : "save extent ") + id, failure);
            throw new TableUnavailableException(failure);
        }
    }

    private void store(final long id, final @Nullable Extent extent) throws IOException {
        if (readOnlyCause != null) {
            throw new IOException(readOnlyCause.getMessage(), readOnlyCause);
        }
        final ApplicationCall call = extent == null ? ApplicationCall.REMOVE : ApplicationCall.SAVE;
        try {
            if (extent == null) {
                table.remove(id);
            } else {
                table.save(extent);
            }
        } catch (final Exception | Error failure) {
            calls.onThrown(call, id, failure);
            throw failure;
        }
        calls.failures().onSuccess(call, id);
    }

    private void addInDoubt(final long id, final InDoubtWrite inDoubtWrite) {
        inDoubtWrites.put(id, inDoubtWrite);
        unscheduled.add(id);
    }

    public int poll(final long nowNs) {
        if (isReadOnly()) {
            return 0;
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
        return work;
    }

    private void resolve(final long id) {
        final InDoubtWrite inDoubtWrite = inDoubtWrites.get(id);
        if (inDoubtWrite == null) {
            return;
        }
        final Extent found = lookUp(id);
        if (found != null || inDoubtWrite.written == null) {
            storeAgain(id, found);
        }
        inDoubtWrites.remove(id);
        retries.remove(id);
        inDoubtWrite.outcome.onKnown(isStored(inDoubtWrite.written, found));
        if (found != null) {
            resolvedListener.accept(found);
        }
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
