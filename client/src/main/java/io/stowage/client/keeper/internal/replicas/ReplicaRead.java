package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.replicas.Answer.Outcome;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A read. Each attempt asks the current replicas in turn, until one has the table's generation. The data of a replica
 * that is ahead is returned only after the table has its generation, because a later read might not find it again.
 *
 * <p>The read of an unwritten extent asks a daemon too, because a successor may have written the extent.
 */
final class ReplicaRead extends Request<byte[]> {
    private enum State {
        WAITING,
        READING
    }

    private State state = State.WAITING;

    /** The entry with which the attempt began; null if the extent is not in the table. */
    private @Nullable Extent extent;

    private Iterator<Integer> untried = Collections.emptyIterator();
    private @Nullable Answer answer;
    private long highestAhead;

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
    }

    @Override
    boolean step(final Lane lane) {
        return switch (state) {
            case WAITING -> begin();
            case READING -> Objects.requireNonNull(answer).isDone() && onAnswer(answer, lane);
        };
    }

    private boolean begin() {
        if (!access.isActive()) {
            return waitFor(ReplicaAccess.HELD);
        }
        final Extent now = access.extentToRead(id);
        if (now == null && extent != null) {
            return fail(failure("it was deleted"));
        }
        final Exception refusal = now == null ? null : refusal(now, false);
        if (refusal != null) {
            return fail(refusal);
        }
        if ((now == null || now.generation() == 0) && access.isUnexplained(id)) {
            return fail(failure("it is unknown: the disks have data of it, but the table has none"));
        }
        extent = now;
        untried = access.readOrder(now).iterator();
        highestAhead = 0;
        return askNext("no chunk is known");
    }

    private boolean askNext(final String lastFailure) {
        final Extent asked = extent;
        if (untried.hasNext()) {
            final int chunk = untried.next();
            if (asked != null && Extents.isCurrentOn(asked, chunk)) {
                answer = access.read(chunk, asked, offset, asked.generation() == 0 ? 0 : (int) length);
            } else if (highestAhead == 0) {
                answer = access.fence(chunk);
            } else {
                return askNext(lastFailure);
            }
            state = State.READING;
            waitFor("a replica has not replied");
            return true;
        }
        if (asked != null && highestAhead != 0) {
            access.adopt(asked, highestAhead);
            return retry("the table does not have the generation of its replicas yet");
        }
        final Extent now = access.extentToRead(id);
        return (now != null && access.isLost(now)) ? fail(failure(ReplicaAccess.LOST)) : retry(lastFailure);
    }

    private boolean onAnswer(final Answer given, final Lane lane) {
        final long expected = extent == null ? 0 : extent.generation();
        final Outcome outcome = given.outcome(expected, expected);
        if (outcome == Outcome.MATCH
                || (outcome == Outcome.AHEAD && lane.hasSent(given.reply().generation()))) {
            final byte[] data = given.reply().data();
            return succeed(data.length == length ? data : Arrays.copyOf(data, (int) length));
        }
        switch (outcome) {
            case FENCED -> {
                access.onFenced(given);
                return retry(given.describe());
            }
            case BEHIND -> access.onBehind(Objects.requireNonNull(extent), given);
            case AHEAD -> highestAhead = Math.max(highestAhead, given.reply().generation());
            case MATCH, FAILED -> {}
        }
        return askNext(given.describe());
    }
}
