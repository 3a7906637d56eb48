package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.replicas.Answer.Outcome;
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
    private final byte[] data;

    /** Where the range of the application's call ends. A long discard is several requests, and none may begin if it is wrong. */
    private final long callEnd;

    private final WriteQuorum quorum;
    private State state = State.WAITING;

    /** What has been sent to the replicas; null before that. */
    private @Nullable SegmentChange change;

    private @Nullable ExtentWrite open;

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
        return change != null;
    }

    @Override
    void release() {
        if (open != null) {
            open.close();
        }
        open = null;
        recorded = null;
        state = State.WAITING;
    }

    @Override
    void onEnded() {
        quorum.onEnded();
    }

    @Override
    boolean step(final Lane lane) {
        return switch (state) {
            case WAITING -> begin(lane);
            case PROBING ->
                areAnswered() && onAnswers(lane, asked().generation(), asked().generation(), State.EXCLUDING);
            case EXCLUDING -> areMarksAnswered() && (areMarked() ? send(lane) : retryMarks());
            case SENDING -> areAnswered() && onAnswers(lane, change().base(), change().generation(), State.MARKING);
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
            return true;
        }
        if (extent.generation() == 0 && change == null && access.isUnexplained(id, extent)) {
            return fail(failure("it is unknown: the disks have data of it, but the table has none"));
        }
        final List<Integer> current = extent.currentChunks();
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
        open = access.tryWrite(this);
        if (open == null) {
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
            change = new SegmentChange(
                    extent.generation(), access.nextGeneration(extent), offset, data, length - data.length);
            lane.onSent(change.generation());
        }
        final ExtentWrite write = Objects.requireNonNull(open);
        asked = extent;
        answers = extent.currentChunks().stream()
                .map(chunk -> access.write(chunk, extent, write.token(), change()))
                .toList();
        return enter(State.SENDING, "a replica has not replied");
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
                case BEHIND, DAMAGED, UNVERIFIED, FAILED -> {}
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
        return result.isCompletedExceptionally() ? retry(tableFailure(result)) : succeed(null);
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
