package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.replicas.Answer.Outcome;
import io.stowage.client.keeper.internal.replicas.Recovery.Adopting;
import io.stowage.client.keeper.internal.replicas.Recovery.Progress;
import io.stowage.client.keeper.internal.replicas.Recovery.Unanswered;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A read. Once the extent's {@link Recovery} has ended, each attempt asks the current replicas in turn, until one has the
 * table's generation. The data of a replica that is ahead is not returned, because a later read might not find it again.
 *
 * <p>The read of an unwritten extent asks a daemon too, because a successor may have written the extent.
 */
final class ReplicaRead extends Request<byte[]> {
    private enum State {
        WAITING,
        READING,
        /** For a repair to put the range together, because every replica that has answered is damaged or unverified in it. */
        REPAIRING
    }

    private State state = State.WAITING;

    /** The entry with which the attempt began; null if the extent is not in the table. */
    private @Nullable Extent extent;

    private Iterator<Integer> untried = Collections.emptyIterator();
    private @Nullable Answer answer;

    /** Whether a replica was ahead of the table in this attempt. */
    private boolean isAnyAhead;

    private final List<Answer> failures = new ArrayList<>();

    /** The repair that this attempt has asked for; null if it has met no damage. */
    private @Nullable CompletableFuture<RangeRepair.Intact> repair;

    /** Whether the extent was in the table at some time since the call. */
    private boolean hasExisted;

    ReplicaRead(final ReplicaAccess access, final long id, final long offset, final int length) {
        super(access, id, offset, length);
    }

    @Override
    boolean isWrite() {
        return false;
    }

    @Override
    long bytes() {
        return length;
    }

    @Override
    boolean mustFinish() {
        return false;
    }

    @Override
    void release() {
        state = State.WAITING;
        answer = null;
        repair = null;
    }

    @Override
    void onDeleting() {
        hasExisted = true;
    }

    @Override
    boolean step(final Lane lane) {
        return switch (state) {
            case WAITING -> begin(lane);
            case READING -> Objects.requireNonNull(answer).isDone() && onAnswer(answer, lane);
            case REPAIRING -> Objects.requireNonNull(repair).isDone() && onRepaired(repair);
        };
    }

    private boolean begin(final Lane lane) {
        if (!access.isActive()) {
            return waitFor(ReplicaAccess.HELD);
        }
        if (!access.readLease.admitsReads()) {
            return waitFor(ReplicaAccess.UNCONFIRMED);
        }
        final Extent now = access.extentToRead(id);
        hasExisted |= now != null;
        if (now == null && hasExisted) {
            return fail(failure("it was deleted"));
        }
        final Exception refusal = now == null ? null : refusal(now, false);
        if (refusal != null) {
            return fail(refusal);
        }
        if ((now == null || now.generation() == 0) && access.isUnexplained(id, now)) {
            return fail(failure("it is unknown: the disks have data of it, but the table has none"));
        }
        return switch (now == null ? Progress.PROCEED : lane.recovery.advance(now)) {
            case Progress.WAIT -> waitFor("a replica has not replied");
            case Progress.PROCEED -> askFirst(now, lane);
            case Adopting _ -> retry(Recovery.ADOPTING);
            // Other disks can vouch for an unwritten extent.
            case Unanswered(String reason) ->
                Objects.requireNonNull(now).generation() == 0 ? askFirst(now, lane) : giveUpAttempt(reason);
        };
    }

    private boolean askFirst(final @Nullable Extent now, final Lane lane) {
        extent = now;
        untried = access.readOrder(now).iterator();
        isAnyAhead = false;
        failures.clear();
        return askNext("no chunk is known", lane);
    }

    private boolean askNext(final String lastFailure, final Lane lane) {
        final Extent asked = extent;
        if (untried.hasNext()) {
            final int chunk = untried.next();
            if (asked != null && Extents.isCurrentOn(asked, chunk)) {
                answer = access.read(chunk, asked, offset, asked.generation() == 0 ? 0 : (int) length);
            } else if (!isAnyAhead) {
                answer = access.fence(chunk);
            } else {
                return askNext(lastFailure, lane);
            }
            state = State.READING;
            waitFor("a replica has not replied");
            return true;
        }
        if (asked != null && isAnyAhead) {
            lane.recovery.reopen(asked);
            return retry(Recovery.ADOPTING);
        }
        if (repair != null) {
            state = State.REPAIRING;
            waitFor("its damaged blocks have not been repaired");
            return true;
        }
        return giveUpAttempt(lastFailure);
    }

    private boolean giveUpAttempt(final String lastFailure) {
        final Extent now = access.extentToRead(id);
        return (now != null && access.isLost(now)) ? fail(failure(ReplicaAccess.LOST)) : retry(lastFailure);
    }

    private boolean onAnswer(final Answer given, final Lane lane) {
        final long expected = extent == null ? 0 : extent.generation();
        final Outcome outcome = given.outcome(expected, expected);
        final boolean isOwnWrite =
                outcome == Outcome.AHEAD && lane.hasSent(given.reply().generation());
        if (isOwnWrite && Answer.needsRepair(given.reply())) {
            return onDamaged(given, lane);
        }
        if (outcome == Outcome.MATCH || isOwnWrite) {
            if (extent != null && expected != 0 && length > 0) {
                access.onRead(extent, given, failures);
            }
            final byte[] data = given.reply().data();
            return succeed(data.length == length ? data : Arrays.copyOf(data, (int) length));
        }
        switch (outcome) {
            case FENCED -> {
                access.onFenced(given);
                return retry(given.describe());
            }
            case BEHIND -> access.onBehind(Objects.requireNonNull(extent), given);
            case AHEAD -> isAnyAhead = true;
            case DAMAGED, UNVERIFIED -> {
                return onDamaged(given, lane);
            }
            case FAILED -> failures.add(given);
            case MATCH -> {}
        }
        return askNext(given.describe(), lane);
    }

    /** The read waits for the repair only if no other replica has the range intact. */
    private boolean onDamaged(final Answer given, final Lane lane) {
        if (repair == null) {
            repair = access.repairRange(id, offset, (int) length, RangeRepair.OnLoss.FAIL);
        }
        return askNext(given.describe(), lane);
    }

    private boolean onRepaired(final CompletableFuture<RangeRepair.Intact> result) {
        if (!result.isCompletedExceptionally()) {
            return succeed(result.resultNow().data());
        }
        final String reason = String.valueOf(result.exceptionNow().getMessage());
        return result.exceptionNow() instanceof DamagedRangeException
                ? fail(new DamagedRangeException(message(reason)))
                : retry(reason);
    }
}
