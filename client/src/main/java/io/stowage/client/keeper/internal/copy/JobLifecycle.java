package io.stowage.client.keeper.internal.copy;

import static io.stowage.client.keeper.JobState.ABANDONED;
import static io.stowage.client.keeper.JobState.BACKING_OFF;
import static io.stowage.client.keeper.JobState.COPYING;
import static io.stowage.client.keeper.JobState.ENDED;
import static io.stowage.client.keeper.JobState.REFUSED;
import static io.stowage.client.keeper.JobState.REQUESTED;
import static io.stowage.client.keeper.JobState.RESERVED;
import static io.stowage.client.keeper.JobState.SAVING;
import static io.stowage.client.keeper.JobState.VERIFYING;
import static io.stowage.client.keeper.JobState.WAITING;

import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.JobStatus;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** The state of one repair or conversion, and the reason for it. Only {@link #transition} changes them. */
@SuppressWarnings("doclint:missing")
public final class JobLifecycle {
    private static final Map<JobState, Set<JobState>> REPAIR = Map.of(
            WAITING, EnumSet.of(BACKING_OFF, REQUESTED, ENDED),
            BACKING_OFF, EnumSet.of(REQUESTED, ENDED),
            REQUESTED, EnumSet.of(BACKING_OFF, RESERVED, ENDED),
            RESERVED, EnumSet.of(COPYING, WAITING, ENDED),
            COPYING, EnumSet.of(VERIFYING, ABANDONED, SAVING, WAITING, ENDED),
            VERIFYING, EnumSet.of(ABANDONED, SAVING, WAITING, ENDED),
            ABANDONED, EnumSet.of(WAITING, ENDED),
            SAVING, EnumSet.of(WAITING, ENDED));

    /** A conversion makes one attempt. If it needs no space it skips the request, and a replica count needs no copy. */
    private static final Map<JobState, Set<JobState>> CONVERSION = Map.of(
            WAITING, EnumSet.of(REQUESTED, RESERVED, ENDED),
            REQUESTED, EnumSet.of(RESERVED, REFUSED),
            REFUSED, EnumSet.of(ENDED),
            RESERVED, EnumSet.of(COPYING, SAVING, ENDED),
            COPYING, EnumSet.of(VERIFYING, SAVING, ENDED),
            VERIFYING, EnumSet.of(SAVING, ENDED),
            SAVING, EnumSet.of(ENDED));

    /** The reason of a job that nothing holds up but the limits on concurrent work. */
    public static final String AWAITS_TURN = "it waits for its turn";

    private final JobStatus.Type type;
    private JobState state = WAITING;
    private String reason = AWAITS_TURN;

    public JobLifecycle(final JobStatus.Type type) {
        this.type = type;
    }

    /** Returns the reason of a job whose request the server has refused. */
    public static String describeRefusal(final ResultCode result, final Reason reason) {
        return "the server answers " + result + (reason == Reason.NONE ? "" : " (" + reason + ")");
    }

    public JobState state() {
        return state;
    }

    public JobStatus status() {
        return new JobStatus(type, state, reason);
    }

    /**
     * Enters a state, or stays in the current one for a new reason.
     *
     * @throws IllegalStateException if the state cannot follow the current one.
     */
    public void transition(final JobState next, final String why) {
        final Set<JobState> successors = (type == JobStatus.Type.REPAIR ? REPAIR : CONVERSION).get(state);
        if (successors == null || (next != state && !successors.contains(next))) {
            throw new IllegalStateException(
                    "a " + type + " cannot change from " + state + " to " + next + " (" + why + ")");
        }
        state = next;
        reason = why;
    }
}
