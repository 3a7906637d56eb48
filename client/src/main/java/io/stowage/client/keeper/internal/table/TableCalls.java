package io.stowage.client.keeper.internal.table;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.CallFailures;
import io.stowage.codecs.ApplicationCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls to the table that may need its storage. Only this class chooses between the blocking and the
 * asynchronous methods. An answer is delivered before the call returns if it is known by then, and otherwise in a poll.
 */
final class TableCalls {
    private static final int ANSWERS_PER_POLL = 256;

    /** After this time, a pending call is a finding. */
    private static final long OVERDUE_NS = TimeUnit.SECONDS.toNanos(15);

    private static final long JUST_NOW_NS = TimeUnit.SECONDS.toNanos(2);

    /** Receives the result of a call, or else its failure. */
    interface Answer<T> {
        void onAnswer(@Nullable T result, @Nullable Throwable failure);
    }

    /** A call that has not been answered. Another thread may set its result before it queues it. */
    private static final class Pending<T> {
        final ApplicationCall kind;
        final long subject;
        final long sinceNs;
        final CompletableFuture<T> future;
        final Answer<T> answer;

        @Nullable
        T result;

        @Nullable
        Throwable failure;

        Pending(
                final ApplicationCall kind,
                final long subject,
                final long sinceNs,
                final CompletableFuture<T> future,
                final Answer<T> answer) {
            this.kind = kind;
            this.subject = subject;
            this.sinceNs = sinceNs;
            this.future = future;
            this.answer = answer;
        }
    }

    private final ExtentTable table;
    private final CallDispatcher calls;
    private final boolean isAsync;
    private final SequencedSet<Pending<?>> pending = new LinkedHashSet<>();
    private final Queue<Pending<?>> answered = new ConcurrentLinkedQueue<>();

    /** The kinds of call whose current outage has been reported. All changes count as SAVE. */
    private final Set<ApplicationCall> reported = EnumSet.noneOf(ApplicationCall.class);

    /** The writes that the table records asynchronously, although the keeper's changes block. They need its poll. */
    private final List<CompletableFuture<Void>> recording = new ArrayList<>();

    private @Nullable Exception readOnlyCause;
    private boolean isPolling;
    private boolean hasStored;
    private long storedAtNs;
    private long answeredAtNs;
    private long answeredInTimeAtNs;
    private long nowNs;

    TableCalls(final ExtentTable table, final CallDispatcher calls, final boolean isAsync) {
        this.table = table;
        this.calls = calls;
        this.isAsync = isAsync;
        AbandonedChanges.requireNone(table);
    }

    void close() {
        AbandonedChanges.add(
                table,
                pending.stream()
                        .filter(call -> call.kind != ApplicationCall.WAS_DELETED)
                        .<CompletableFuture<?>>map(call -> call.future)
                        .toList());
    }

    boolean isAsync() {
        return isAsync;
    }

    void makeReadOnly(final Exception cause) {
        readOnlyCause = cause;
    }

    boolean isReadOnly() {
        return readOnlyCause != null;
    }

    /** Late answers do not count, because a new call would join the same backlog. */
    boolean isUnresponsive() {
        return isWaitingSince(answeredInTimeAtNs);
    }

    /** Returns whether both the oldest pending call and the given answer are seconds old. */
    private boolean isWaitingSince(final long answerNs) {
        return !pending.isEmpty()
                && nowNs - pending.getFirst().sinceNs >= TableAccess.UNRESPONSIVE_NS
                && Math.abs(nowNs - answerNs) >= TableAccess.UNRESPONSIVE_NS;
    }

    /** Returns whether the table has just stored a change, so that an outage cannot have begun long ago. */
    boolean hasJustStored() {
        return !isAsync || (hasStored && nowNs - storedAtNs < JUST_NOW_NS);
    }

    /** Saves an extent, or removes it if {@code extent} is null. If {@code mustBlock}, the answer is never late. */
    void store(final long id, final @Nullable Extent extent, final boolean mustBlock, final Answer<Void> answer) {
        final ApplicationCall kind = extent == null ? ApplicationCall.REMOVE : ApplicationCall.SAVE;
        if (readOnlyCause != null) {
            answer.onAnswer(null, new IOException(readOnlyCause.getMessage(), readOnlyCause));
        } else if (isAsync && !mustBlock) {
            start(kind, id, () -> extent == null ? table.removeAsync(id) : table.saveAsync(extent), answer);
        } else {
            deliver(kind, id, null, storeNow(id, extent), answer);
        }
    }

    private @Nullable Throwable storeNow(final long id, final @Nullable Extent extent) {
        try {
            if (extent == null) {
                table.remove(id);
            } else {
                table.save(extent);
            }
            return null;
        } catch (final Exception | Error failure) {
            return failure;
        }
    }

    /** Returns whether {@link #saveTogether} may be called. An asynchronous table forms its batches itself. */
    boolean savesBatches() {
        return !isAsync && !isReadOnly();
    }

    /** Saves extents in one blocking commit. Returns its failure, or null. */
    @Nullable
    Throwable saveTogether(final List<Extent> batch) {
        try {
            table.saveTogether(batch);
        } catch (final Exception | Error failure) {
            return failure;
        }
        batch.forEach(extent -> onSuccess(ApplicationCall.SAVE, extent.id()));
        return null;
    }

    void saveIdentity(final TableIdentity identity, final Answer<Void> answer) {
        start(
                ApplicationCall.SAVE,
                0,
                () -> isAsync ? table.saveTableIdentityAsync(identity) : saveNow(identity),
                answer);
    }

    private CompletableFuture<Void> saveNow(final TableIdentity identity) {
        try {
            table.saveTableIdentity(identity);
            return CompletableFuture.completedFuture(null);
        } catch (final IOException notStored) {
            return CompletableFuture.failedFuture(notStored);
        }
    }

    /** It does not count as a sign of life, because a table may keep the generation in memory. */
    CompletableFuture<Void> recordWrite(final long id, final long generation) {
        if (readOnlyCause != null) {
            return CompletableFuture.failedFuture(new IOException(readOnlyCause.getMessage(), readOnlyCause));
        }
        final CompletableFuture<Void> recorded = futureOf(() -> table.recordWriteAsync(id, generation));
        if (!isAsync && !recorded.isDone()) {
            recording.add(recorded);
        }
        return recorded;
    }

    void lookUpDeletion(final long id, final Answer<Boolean> answer) {
        start(
                ApplicationCall.WAS_DELETED,
                id,
                () -> isAsync ? table.wasDeletedAsync(id) : CompletableFuture.completedFuture(table.wasDeleted(id)),
                answer);
    }

    private <T> void start(
            final ApplicationCall kind,
            final long subject,
            final Supplier<CompletableFuture<T>> call,
            final Answer<T> answer) {
        final CompletableFuture<T> future = futureOf(call);
        final Pending<T> started = new Pending<>(kind, subject, nowNs, future, answer);
        final boolean isDone = future.isDone();
        final CompletableFuture<?> _ = future.handle((result, failure) -> {
            started.result = result;
            started.failure = causeOf(failure);
            return isDone || answered.add(started);
        });
        if (isDone) {
            deliver(started);
        } else {
            pending.add(started);
        }
    }

    private static <T> CompletableFuture<T> futureOf(final Supplier<CompletableFuture<T>> call) {
        try {
            return Objects.requireNonNull(call.get(), "the table returned null instead of a future");
        } catch (final Exception | Error failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private static @Nullable Throwable causeOf(final @Nullable Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private <T> void deliver(final Pending<T> call) {
        deliver(call.kind, call.subject, call.result, call.failure, call.answer);
    }

    private <T> void deliver(
            final ApplicationCall kind,
            final long subject,
            final @Nullable T result,
            final @Nullable Throwable failure,
            final Answer<T> answer) {
        if (failure == null) {
            onSuccess(kind, subject);
        } else {
            calls.onThrown(kind, subject, failure);
        }
        answer.onAnswer(result, failure);
    }

    private void onSuccess(final ApplicationCall kind, final long subject) {
        reported.remove(outageOf(kind));
        if (kind != ApplicationCall.WAS_DELETED) {
            hasStored = true;
            storedAtNs = nowNs;
            calls.failures().onTableChanged(kind);
        }
        calls.failures().onSuccess(kind, subject);
    }

    /** Passes a failure to the error handler, unless an earlier one was passed and no such call has succeeded since. */
    void report(final ApplicationCall kind, final String action, final Throwable failure) {
        if (!reported.contains(outageOf(kind)) && calls.reportThrottled(action, failure)) {
            reported.add(outageOf(kind));
        }
    }

    private static ApplicationCall outageOf(final ApplicationCall kind) {
        return kind == ApplicationCall.REMOVE ? ApplicationCall.SAVE : kind;
    }

    int poll(final long timeNs) {
        nowNs = timeNs;
        if (!isAsync) {
            recording.removeIf(CompletableFuture::isDone);
            return recording.isEmpty() ? 0 : pollTable();
        }
        final int tableWork = pollTable();
        int work = 0;
        for (Pending<?> call; work < ANSWERS_PER_POLL && (call = answered.poll()) != null; work++) {
            pending.remove(call);
            answeredAtNs = nowNs;
            if (nowNs - call.sinceNs < TableAccess.UNRESPONSIVE_NS) {
                answeredInTimeAtNs = nowNs;
            }
            deliver(call);
        }
        checkOverdue();
        return tableWork + work;
    }

    private int pollTable() {
        // A callback of one of the table's futures may close the keeper, which polls again.
        if (isPolling) {
            return 0;
        }
        isPolling = true;
        try {
            return table.pollChanges();
        } catch (final Exception | Error failure) {
            calls.onThrown(ApplicationCall.SAVE, 0, failure);
            report(ApplicationCall.SAVE, "poll the table", failure);
            return 0;
        } finally {
            isPolling = false;
        }
    }

    private void checkOverdue() {
        final Pending<?> oldest = pending.isEmpty() ? null : pending.getFirst();
        if (oldest == null || nowNs - oldest.sinceNs < OVERDUE_NS) {
            calls.failures().setOverdueTableCall(CallFailures.Call.NONE);
            return;
        }
        calls.failures().setOverdueTableCall(new CallFailures.Call(oldest.kind, oldest.subject));
        // While a backlog is being answered, calls are still overdue, but the outage is over.
        if (isWaitingSince(answeredAtNs) && !reported.contains(outageOf(oldest.kind))) {
            report(
                    oldest.kind,
                    "use the table",
                    new IOException("it has not answered for " + TimeUnit.NANOSECONDS.toSeconds(OVERDUE_NS) + " s"));
        }
    }
}
