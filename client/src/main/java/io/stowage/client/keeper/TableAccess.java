package io.stowage.client.keeper;

import io.stowage.codecs.ApplicationCall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * All calls to the application's table after startup. A read that fails throws {@link TableUnavailableException}.
 *
 * <p>A write that throws anything but an {@link IOException} may have been stored, in memory, on disk or both. Its extent is then <i>in doubt</i> and cannot be
 * read, so nothing of it is copied or deleted. The doubt ends when whatever the table returns for the extent has been saved again.
 */
final class TableAccess {
    private static final int RESOLVED_PER_POLL = 16;

    /** Called exactly once for each write: before that returns or throws, or when its doubt ends. */
    interface Outcome {
        void onKnown(boolean isStored);
    }

    /** @param written null for a removal. */
    private record Doubt(@Nullable Extent written, Exception cause, Outcome outcome) {}

    private final ExtentTable table;
    private final Calls calls;
    private final Long2ObjectHashMap<Doubt> doubts = new Long2ObjectHashMap<>();
    private final Agenda<Long> retries = new Agenda<>();

    /** Doubts since the last poll. One may arise before the first, when the time is not known. */
    private final Queue<Long> unscheduled = new ArrayDeque<>();

    private Consumer<Extent> resolved = _ -> {};

    TableAccess(final ExtentTable table, final Calls calls) {
        this.table = table;
        this.calls = calls;
    }

    /** Sets who gets each extent that is no longer in doubt. */
    void listen(final Consumer<Extent> listener) {
        resolved = listener;
    }

    boolean overridesPolicy() {
        try {
            return !table.getClass()
                    .getMethod("policy", Extent.class)
                    .getDeclaringClass()
                    .equals(ExtentTable.class);
        } catch (final NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    boolean isInDoubt(final long id) {
        return doubts.containsKey(id);
    }

    @Nullable
    Extent extent(final long id) {
        final Doubt doubt = doubts.get(id);
        if (doubt != null) {
            throw new TableUnavailableException(doubt.cause);
        }

        return lookUp(id);
    }

    /** For a change that the application requests. It does not wait for the next retry to resolve a doubt. */
    @Nullable
    Extent extentToChange(final long id) throws IOException {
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
        } catch (final Exception failure) {
            throw unavailable(ApplicationCall.LOOKUP, "read extent ", id, failure);
        }
    }

    ExtentPolicy policy(final Extent extent) {
        try {
            final ExtentPolicy policy = Objects.requireNonNull(
                    table.policy(extent), "the policy is null; return ExtentPolicy.NONE instead");
            calls.failures().onSuccess(ApplicationCall.POLICY, extent.id());
            return policy;
        } catch (final Exception failure) {
            throw unavailable(ApplicationCall.POLICY, "read the policy of extent ", extent.id(), failure);
        }
    }

    /** For work that must go on without a policy's preferences. */
    ExtentPolicy policyOrNone(final Extent extent) {
        try {
            return policy(extent);
        } catch (final TableUnavailableException _) {
            return ExtentPolicy.NONE;
        }
    }

    boolean wasDeleted(final long id) {
        try {
            final boolean wasDeleted = table.wasDeleted(id);
            calls.failures().onSuccess(ApplicationCall.WAS_DELETED, id);
            return wasDeleted;
        } catch (final Exception failure) {
            throw unavailable(ApplicationCall.WAS_DELETED, "check the deletion of extent ", id, failure);
        }
    }

    private TableUnavailableException unavailable(
            final ApplicationCall call, final String what, final long id, final Exception failure) {
        calls.failures().onFailure(call, id);
        calls.reportThrottled(what + id, failure);
        return new TableUnavailableException(failure);
    }

    /**
     * Saves a new extent. Unless this throws, the extent needs its space, but it may be in doubt.
     *
     * @param undo gets an extent in doubt that turns out not to be stored.
     */
    void insert(final Extent extent, final Consumer<Extent> undo) throws IOException {
        try {
            store(extent.id(), extent);
        } catch (final IOException notStored) {
            throw notStored;
        } catch (final Exception failure) {
            if (isKnownAbsent(extent.id())) {
                // Should it appear after a restart, it has no data, and is counted then.
                throw new IOException(failure);
            }
            calls.reportThrottled("save extent " + extent.id(), failure);
            addDoubt(extent.id(), new Doubt(extent, failure, isStored -> {
                if (!isStored) {
                    undo.accept(extent);
                }
            }));
        }
    }

    private boolean isKnownAbsent(final long id) {
        try {
            return lookUp(id) == null;
        } catch (final TableUnavailableException _) {
            return false;
        }
    }

    /** Changes an extent, or removes it if given null. */
    void write(final long id, final @Nullable Extent extent, final Outcome outcome) throws IOException {
        try {
            store(id, extent);
        } catch (final IOException notStored) {
            outcome.onKnown(false);
            throw notStored;
        } catch (final Exception failure) {
            addDoubt(id, new Doubt(extent, failure, outcome));
            throw new IOException(failure);
        }
        outcome.onKnown(true);
    }

    /** Makes durable what the table has just returned. A failure of that changes no segment, so it raises no doubt. */
    void saveAgain(final Extent extent) {
        try {
            store(extent.id(), extent);
        } catch (final Exception failure) {
            calls.reportThrottled("save extent " + extent.id(), failure);
            throw new TableUnavailableException(failure);
        }
    }

    private void store(final long id, final @Nullable Extent extent) throws IOException {
        final ApplicationCall call = extent == null ? ApplicationCall.REMOVE : ApplicationCall.SAVE;
        try {
            if (extent == null) {
                table.remove(id);
            } else {
                table.save(extent);
            }
        } catch (final Exception failure) {
            calls.failures().onFailure(call, id);
            throw failure;
        }
        calls.failures().onSuccess(call, id);
    }

    private void addDoubt(final long id, final Doubt doubt) {
        doubts.put(id, doubt);
        unscheduled.add(id);
    }

    int poll(final long nowNs) {
        for (Long id; (id = unscheduled.poll()) != null; ) {
            retries.add(id, nowNs);
        }
        int work = 0;
        for (Long id; work < RESOLVED_PER_POLL && (id = retries.next(nowNs)) != null; work++) {
            try {
                resolve(id);
            } catch (final TableUnavailableException _) {
                retries.add(id, nowNs + TableUnavailableException.RETRY_NS);
            }
        }
        return work;
    }

    private void resolve(final long id) {
        final Doubt doubt = doubts.get(id);
        if (doubt == null) {
            return;
        }
        final Extent found = lookUp(id);
        if (found != null) {
            saveAgain(found);
        }
        doubts.remove(id);
        retries.remove(id);
        doubt.outcome.onKnown(isStored(doubt.written, found));
        if (found != null) {
            resolved.accept(found);
        }
    }

    /** The application may have raised the generation meanwhile. */
    private static boolean isStored(final @Nullable Extent written, final @Nullable Extent found) {
        return written == null
                ? found == null
                : found != null && written.withGeneration(found.generation()).equals(found);
    }
}
