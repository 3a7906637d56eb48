package io.stowage.memory;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.TableIdentity;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory table with asynchronous changes. Each is submitted, committed and answered in three separate steps, so
 * that a test can let time pass, or crash, between any two. By default, a poll commits and answers everything.
 */
public class DelayedTable extends MemoryTable {
    /** The outcome of a commit. The last three are uncertain: the table does not know which of them it was. */
    public enum Fate {
        STORED,
        REFUSED,
        LOST,
        ONLY_ON_DISK,
        UNACKNOWLEDGED;

        boolean isOnDisk() {
            return this == STORED || this == ONLY_ON_DISK || this == UNACKNOWLEDGED;
        }
    }

    /** A submitted call. {@code id} is 0 unless it changes an extent. */
    private record Call(long id, Consumer<Fate> effect, CompletableFuture<Void> result) {}

    private record Commit(Call call, Fate fate) {
        void answer() {
            try {
                throwFor(fate);
                call.result.complete(null);
            } catch (final IOException | IllegalStateException failure) {
                call.result.completeExceptionally(failure);
            }
        }
    }

    /** Whether a poll leaves the submitted calls alone, as in an outage. */
    public boolean isStalled;

    /** Whether a poll withholds the answers to the committed calls, although the table shows their effect. */
    public boolean withholdsAnswers;

    /** Decides the outcome of each commit. */
    public Supplier<Fate> fates = () -> Fate.STORED;

    private final Queue<Call> submitted = new ArrayDeque<>();
    private final Queue<Commit> committed = new ArrayDeque<>();

    @Override
    public MemoryTable emptyLikeThis() {
        return new DelayedTable();
    }

    /** Returns the number of calls that have not been answered. */
    public int pendingCalls() {
        return submitted.size() + committed.size();
    }

    /** Returns whether a change of this extent has not been answered. */
    public boolean isPending(final long id) {
        return submitted.stream().anyMatch(call -> call.id == id)
                || committed.stream().anyMatch(commit -> commit.call.id == id);
    }

    /** Commits the oldest submitted call. Returns false if there is none. */
    public boolean commitNext() {
        final Call call = submitted.poll();
        if (call != null) {
            final Fate fate = nextFate();
            call.effect.accept(fate);
            committed.add(new Commit(call, fate));
        }
        return call != null;
    }

    @Override
    public int pollChanges() {
        while (!isStalled && !submitted.isEmpty()) {
            commitNext();
        }
        final int answers = withholdsAnswers ? 0 : committed.size();
        for (int i = 0; i < answers; i++) {
            committed.remove().answer();
        }
        return answers;
    }

    @Override
    public CompletableFuture<Void> saveAsync(final Extent extent) {
        final boolean lowersGeneration = extent.generation() < generationOf(extent.id());
        return submit(extent.id(), fate -> {
            final long kept = lowersGeneration ? 0 : generationOf(extent.id());
            apply(extent.id(), extent.withGeneration(Math.max(kept, extent.generation())), fate);
        });
    }

    protected long generationOf(final long id) {
        final Extent extent = extent(id);
        return extent == null ? 0 : extent.generation();
    }

    /** Durably records a write, on whatever segments the extent has when its turn comes. */
    public CompletableFuture<Void> raiseGenerationAsync(final long id, final long generation) {
        return submit(id, fate -> {
            final Extent extent = extent(id);
            if (extent != null) {
                apply(id, extent.withGeneration(Math.max(generation, extent.generation())), fate);
            }
        });
    }

    /** Records a write like the SQL tables: only an extent's first generation is durable before its next save. */
    protected CompletableFuture<Void> recordInMemoryAsync(final long id, final long generation) {
        final Extent extent = extent(id);
        if (extent == null || extent.generation() == 0) {
            return raiseGenerationAsync(id, generation);
        }
        raise(extent.withGeneration(Math.max(generation, extent.generation())));
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> removeAsync(final long id) {
        return submit(id, fate -> apply(id, null, fate));
    }

    @Override
    public CompletableFuture<Void> saveTableIdentityAsync(final TableIdentity next) {
        return submit(0, fate -> applyIdentity(next, fate));
    }

    @Override
    public CompletableFuture<Boolean> wasDeletedAsync(final long id) {
        return submit(0, _ -> {}).thenApply(_ -> wasDeleted(id));
    }

    protected Fate nextFate() {
        return isFull ? Fate.REFUSED : fates.get();
    }

    /** Gives a save, or a removal if {@code extent} is null, the effect that its fate demands. */
    protected void apply(final long id, final @Nullable Extent extent, final Fate fate) {
        if (fate.isOnDisk()) {
            writeToDisk(id, extent);
        }
        if (fate.isOnDisk() && fate != Fate.ONLY_ON_DISK) {
            if (extent == null) {
                removeFromMemory(id);
            } else {
                raise(extent);
            }
        }
    }

    protected void applyIdentity(final TableIdentity next, final Fate fate) {
        if (fate.isOnDisk()) {
            identity = next;
        }
    }

    /** Throws what a table throws for a commit with this fate. */
    protected static void throwFor(final Fate fate) throws IOException {
        if (fate == Fate.REFUSED) {
            throw new IOException("the commit was refused");
        }
        if (fate != Fate.STORED) {
            throw new IllegalStateException("the commit has timed out");
        }
    }

    private CompletableFuture<Void> submit(final long id, final Consumer<Fate> effect) {
        final CompletableFuture<Void> result = new CompletableFuture<>();
        submitted.add(new Call(id, effect, result));
        return result;
    }
}
