package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.replicas.Answer.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A write. Once it has been sent, it is repeated until every current replica has it, even after its future has failed.
 * Otherwise the replicas would differ in its range. Each attempt has its own {@link ExtentWrite} and token, so that
 * repairs can end between the attempts, and the requests of an earlier attempt are rejected.
 *
 * <p>An earlier keeper may have left a write on some replicas. A probe finds it first, and the replicas that do not
 * answer, or lose in the {@link Recovery}, become stale before this write is sent. The current replicas thus never hold
 * two different unfinished writes, between which a later keeper could not choose.
 */
final class ReplicaWrite extends Request<@Nullable Void> {
    private enum State {
        /** For the keeper's admission, or the end of the delay after a failed attempt. */
        WAITING,
        /** For the replicas' generations. */
        PROBING,
        /** For the stale marks of the replicas that failed the probe. */
        EXCLUDING,
        /** For the replicas to store the data. */
        SENDING,
        /** For the stale marks of the replicas that missed the write. */
        MARKING,
        /** For the table to record the generation. */
        RECORDING
    }

    /** Empty for a discard. */
    final byte[] data;

    /** Whether it has been sent in the {@link WriteBatch} of an earlier write, with which it ends. */
    boolean isCarried;

    /** Where the range of the application's call ends. A long discard is several requests, and none may begin if it is wrong. */
    private final long callEnd;

    private final WriteQuorum quorum;
    private State state = State.WAITING;

    /** What has been sent to the replicas; null before that. */
    private @Nullable SegmentChange change;

    /** The later writes that the change includes; null if there are none. */
    private @Nullable WriteBatch batch;

    private @Nullable ExtentWrite open;
    private boolean isStuck;
    private long sentAtNs;

    /** When a quorum had created the segment in this attempt; null before that. */
    private @Nullable Long createdAtNs;

    /** The entry to whose current replicas the pending requests went. */
    private @Nullable Extent asked;

    private List<Answer> answers = List.of();
    private List<CompletableFuture<Boolean>> marks = List.of();
    private @Nullable CompletableFuture<Void> recorded;

    ReplicaWrite(final ReplicaAccess access, final long id, final long offset, final byte[] data) {
        this(access, id, offset, data.length, data, offset + data.length);
    }

    private ReplicaWrite(
            final ReplicaAccess access,
            final long id,
            final long offset,
            final long length,
            final byte[] data,
            final long callEnd) {
        super(access, id, offset, length);
        this.data = data;
        this.callEnd = callEnd;
        quorum = new WriteQuorum(access.quorums, id);
    }

    static ReplicaWrite discard(
            final ReplicaAccess access, final long id, final long offset, final long length, final long callEnd) {
        return new ReplicaWrite(access, id, offset, length, DaemonCalls.NO_DATA, callEnd);
    }

    @Override
    long callEnd() {
        return callEnd;
    }

    @Override
    boolean isWrite() {
        return true;
    }

    @Override
    long bytes() {
        return data.length;
    }

    @Override
    boolean mustFinish() {
        return change != null || isCarried;
    }

    @Override
    boolean isStuck() {
        return isStuck;
    }

    @Override
    void release() {
        if (open != null) {
            open.close();
        }
        if (batch != null) {
            batch.close();
        }
        open = null;
        createdAtNs = null;
        recorded = null;
        state = State.WAITING;
    }

    @Override
    void onEnded() {
        quorum.onEnded();
        dissolveBatch();
    }

    private void dissolveBatch() {
        if (batch != null) {
            batch.dissolve();
        }
        batch = null;
    }

    @Override
    boolean step(final Lane lane) {
        return switch (state) {
            case WAITING -> begin(lane);
            case PROBING ->
                areAnswered() && onAnswers(lane, asked().generation(), asked().generation(), State.EXCLUDING);
            case EXCLUDING -> areMarksAnswered() && (areMarked() ? send(lane) : retryMarks());
            case SENDING ->
                (areAnswered() || givesUpSlowCreations(lane))
                        && onAnswers(lane, change().base(), change().generation(), State.MARKING);
            case MARKING -> areMarksAnswered() && (areMarked() ? record() : retryMarks());
            case RECORDING -> Objects.requireNonNull(recorded).isDone() && onRecorded(recorded);
        };
    }

    private boolean begin(final Lane lane) {
        if (!access.isActive() || access.holdsWrites(id)) {
            return waitFor(ReplicaAccess.HELD);
        }
        if (!access.readLease.admitsWrites()) {
            return waitFor(ReplicaAccess.PREDECESSOR_MAY_READ);
        }
        final Extent extent = access.extent(id);
        if (extent == null) {
            return fail(failure("it is not allocated, or was deleted"));
        }
        final Exception refusal = refusal(extent, false);
        if (refusal != null) {
            return fail(refusal);
        }
        if (change != null && extent.generation() != change.base() && extent.generation() != change.generation()) {
            // A salvage or an earlier keeper's write has replaced what this one builds on.
            change = null;
            dissolveBatch();
            return true;
        }
        if (extent.generation() == 0 && change == null && access.isUnexplained(id, extent)) {
            return fail(failure("it is unknown: the disks have data of it, but the table has none"));
        }
        final List<Integer> current = extent.currentChunks();
        isStuck = access.isStuck(extent, current);
        if (change == null && isStuck && access.stuckWrites.isFull()) {
            return fail(failure(StuckWrites.FULL));
        }
        final boolean hasQuorum = current.size() >= access.quorumOf(extent);
        // The server may be wrong about the chunks, so each write tries once. Further attempts would prevent a salvage.
        if ((asked != null || !hasQuorum) && access.isLost(extent)) {
            answerWith(failure(ReplicaAccess.LOST));
            if (change != null) {
                lane.failQueued(ReplicaAccess.LOST);
            }
            return retry(ReplicaAccess.LOST);
        }
        if (quorum.awaitsSecondDomain(extent)) {
            return waitFor(WriteQuorum.SECOND_DOMAIN);
        }
        if (!hasQuorum) {
            return retry("it has " + current.size() + " current replicas, and needs " + access.quorumOf(extent));
        }
        if (change == null && !access.thickSpace.admits(extent, data.length)) {
            return waitFor(ThickSpace.AWAITED);
        }
        // Until it is sent, a write can still be given up, and later ones can join it.
        if (change == null && access.isBacklogged(extent, current)) {
            return waitFor("its disks are busy with earlier writes");
        }
        open = access.tryWrite(this);
        if (open == null || (batch != null && !batch.reopen())) {
            release();
            return waitFor(ReplicaAccess.HELD);
        }
        if (change == null) {
            access.thickSpace.charge(extent, data.length);
        }
        // A write that reaches too few replicas holds up its range and its memory until the others return.
        final boolean mayLackQuorum = access.countAlive(current) < access.quorumOf(extent);
        final boolean needsProbe = change == null && (mayLackQuorum || !access.isFreeOfEarlierWrites(extent));
        return needsProbe ? probe(extent) : send(lane);
    }

    private boolean probe(final Extent extent) {
        asked = extent;
        answers = access.probe(extent);
        return enter(State.PROBING, "a replica has not replied");
    }

    private boolean send(final Lane lane) {
        final Extent extent = access.extent(id);
        if (extent == null || extent.currentChunks().size() < access.quorumOf(extent)) {
            return retry("its replicas have changed");
        }
        if (change == null) {
            batch = gather(lane, extent);
            final long generation = access.nextGeneration(extent);
            change = batch == null
                    ? new SegmentChange(extent.generation(), generation, offset, data, length - data.length)
                    : batch.change(extent.generation(), generation);
            lane.onSent(change.generation());
        }
        final ExtentWrite write = Objects.requireNonNull(open);
        asked = extent;
        sentAtNs = access.runningNs();
        answers = extent.currentChunks().stream()
                .map(chunk -> access.write(chunk, extent, write.token(), change()))
                .toList();
        return enter(State.SENDING, "a replica has not replied");
    }

    /** A first write travels alone, because it creates the segments. */
    private @Nullable WriteBatch gather(final Lane lane, final Extent extent) {
        if (data.length == 0 || extent.generation() == 0 || !lane.hasWriteBehind(this)) {
            return null;
        }
        final WriteBatch gathered = new WriteBatch(access, this);
        lane.offerWritesBehind(this, write -> gathered.tryAdd(write, extent));
        return gathered.hasRiders() ? gathered : null;
    }

    /**
     * A creation may take minutes, to allocate its space. But while the application waits, a disk may take only one
     * reply timeout longer than the quorum, or twice as long if that is more.
     */
    private boolean givesUpSlowCreations(final Lane lane) {
        if (change().base() != 0 || (length == 0 && !lane.hasWriteBehind(this))) {
            return false;
        }
        final long nowNs = access.runningNs();
        if (createdAtNs == null) {
            final long created = answers.stream()
                    .filter(answer -> answer.isDone() && answer.outcome(0, change().generation()) == Outcome.MATCH)
                    .count();
            createdAtNs = created >= access.quorumOf(asked()) ? nowNs : null;
        } else if (nowNs - createdAtNs >= Math.max(access.replyTimeoutNs(), createdAtNs - sentAtNs)) {
            final IOException late = new IOException("it has not created the segment, long after the other disks");
            answers.forEach(answer -> answer.future().completeExceptionally(late));
            return true;
        }
        return false;
    }

    /** Judges the answers to a probe or write, and marks the replicas stale that cannot follow it. */
    private boolean onAnswers(final Lane lane, final long base, final long result, final State next) {
        int matches = 0;
        final List<Long> found = new ArrayList<>();
        for (final Answer answer : answers) {
            switch (answer.outcome(base, result)) {
                case MATCH -> matches++;
                case AHEAD -> found.add(answer.reply().generation());
                case FENCED -> {
                    access.onFenced(answer);
                    return retry(answer.describe());
                }
                case FAILED -> {
                    if (change != null && change.hasRanges()) {
                        access.onRangesFailed(answer.chunk());
                    }
                }
                case BEHIND, DAMAGED, UNVERIFIED -> {}
            }
        }
        final boolean hasQuorum = matches >= access.quorumOf(asked());
        if (state == State.PROBING ? matches + found.size() > 0 : !found.isEmpty() && !hasQuorum) {
            found.addAll(Collections.nCopies(matches, asked().generation()));
            if (!lane.recovery.keepsTable(asked(), found, this::release)) {
                return retry(Recovery.ADOPTING);
            }
        }
        final List<Answer> missed = answers.stream()
                .filter(answer -> answer.outcome(base, result) != Outcome.MATCH)
                .toList();
        final List<Integer> missedChunks = missed.stream().map(Answer::chunk).toList();
        if (!hasQuorum) {
            quorum.onTooFew(asked(), missedChunks);
            // A replica that has only failed stays current, because the write may need it.
            missed.stream()
                    .filter(answer -> answer.outcome(base, result) != Outcome.FAILED)
                    .forEach(answer -> access.onBehind(asked(), answer));
            return retry("it needs " + access.quorumOf(asked()) + " replicas, but "
                    + missed.stream().map(Answer::describe).collect(Collectors.joining("; ")));
        }
        if (quorum.repeatsForSecondDomain(asked(), missedChunks)) {
            return retry(
                    WriteQuorum.SECOND_DOMAIN + ", but " + missed.getFirst().describe());
        }
        marks = missed.stream().map(answer -> access.markStale(id, answer)).toList();
        return enter(next, "the table has not stored a stale mark");
    }

    private boolean record() {
        if (!quorum.mayAcknowledge()) {
            return retry(WriteQuorum.SECOND_DOMAIN);
        }
        recorded = access.recordWrite(id, change().generation());
        return recorded == null
                ? waitFor("another change of it is pending in the table")
                : enter(State.RECORDING, "the table has not stored its generation");
    }

    private boolean onRecorded(final CompletableFuture<Void> result) {
        if (result.isCompletedExceptionally()) {
            return retry(tableFailure(result));
        }
        if (batch != null) {
            batch.succeed();
        }
        return succeed(null);
    }

    private boolean enter(final State next, final String obstacle) {
        state = next;
        waitFor(obstacle);
        return true;
    }

    private boolean areAnswered() {
        for (final Answer answer : answers) {
            if (!answer.isDone()) {
                return false;
            }
        }
        return true;
    }

    private boolean areMarksAnswered() {
        return marks.isEmpty() || marks.stream().allMatch(CompletableFuture::isDone);
    }

    private boolean areMarked() {
        return marks.isEmpty()
                || marks.stream().allMatch(mark -> !mark.isCompletedExceptionally() && mark.getNow(false));
    }

    private boolean retryMarks() {
        return retry(marks.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .map(ReplicaWrite::tableFailure)
                .findFirst()
                .orElse("it cannot spare a replica that has failed"));
    }

    private static String tableFailure(final CompletableFuture<?> failed) {
        try {
            failed.join();
            throw new IllegalStateException("the change has not failed");
        } catch (final CompletionException | CancellationException failure) {
            return "the table has failed: "
                    + CallDispatcher.describe(Objects.requireNonNullElse(failure.getCause(), failure));
        }
    }

    private Extent asked() {
        return Objects.requireNonNull(asked);
    }

    private SegmentChange change() {
        return Objects.requireNonNull(change);
    }
}
