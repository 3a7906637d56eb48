package io.stowage.server.cluster.leadership;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * The state machine of a leadership transfer. The service ({@link LeadershipControl}) requests it, the host
 * ({@code HandOver}) checks that another member can lead, the service replies to the requester, and the host leaves
 * the cluster temporarily.
 *
 * <pre>
 *  NONE --request--&gt; REQUESTED --grant--&gt; GRANTED --conclude--&gt; LEAVING --end--&gt; NONE
 *                      +--refuse--&gt; REFUSED --conclude--&gt; NONE      GRANTED --expire--&gt; NONE
 *  any but LEAVING --withdraw--&gt; NONE
 *  any --resign--&gt; LEAVING
 * </pre>
 *
 * <p>An operator's request is tried once and gets a reply. A transfer for maintenance is {@linkplain #schedule scheduled}
 * instead, and retried if too few members were reachable, an operator's request came first, or the service took too
 * long.
 *
 * <p>Safe for use by one service thread and one host thread.
 */
public final class LeadershipTransfer {
    /** The progress of a transfer. */
    public enum Stage {
        /** No transfer is in progress. */
        NONE,
        /** The service has requested a transfer, and waits for the host's decision. */
        REQUESTED,
        /** Another member can lead. */
        GRANTED,
        /** No other member can lead. */
        REFUSED,
        /** The host is taking this member out of the cluster temporarily. Any reply has been sent. */
        LEAVING
    }

    static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.NONE);
    private final Runnable wakeHost;
    private volatile int membersNeeded;
    private volatile int membersReachable;

    // The state of a transfer for maintenance. Confined to the service thread.
    private boolean isScheduled;
    private boolean hasTried;
    private long triedNs;

    /** Creates the transfer. The service runs {@code wakeHost} after a request. */
    public LeadershipTransfer(final Runnable wakeHost) {
        this.wakeHost = wakeHost;
    }

    public Stage stage() {
        return stage.get();
    }

    /** Requests a leadership transfer, or returns false if one is in progress. Called on the service thread. */
    public boolean request() {
        final boolean isRequested = stage.compareAndSet(Stage.NONE, Stage.REQUESTED);
        wakeHost.run();
        return isRequested;
    }

    /**
     * Schedules a leadership transfer for node maintenance. It is retried every ten seconds until it succeeds, is
     * withdrawn, or is no longer wanted. Called on the service thread.
     */
    void schedule() {
        isScheduled = true;
        hasTried = false;
    }

    /**
     * Requests the scheduled leadership transfer if none is in progress and the retry interval has passed, and returns
     * whether it did. Unschedules it instead if {@code isStillWanted} is then false. Called on the service thread in
     * each duty cycle.
     */
    boolean requestIfDue(final long nowNs, final BooleanSupplier isStillWanted) {
        if (!isScheduled || stage() != Stage.NONE || (hasTried && nowNs - triedNs < RETRY_INTERVAL_NS)) {
            return false;
        }
        isScheduled = isStillWanted.getAsBoolean();
        if (!isScheduled || !request()) {
            return false;
        }
        hasTried = true;
        triedNs = nowNs;
        return true;
    }

    /**
     * Approves a requested leadership transfer, because another member can lead. Does nothing if none is requested.
     * Called on the lifecycle thread.
     */
    public void grant() {
        stage.compareAndSet(Stage.REQUESTED, Stage.GRANTED);
    }

    /**
     * Forces a leadership transfer, because this member is unfit to lead. Called on the lifecycle thread. It bypasses
     * the service thread, which may be blocked on the disk.
     */
    public void resign() {
        stage.set(Stage.LEAVING);
    }

    /**
     * Refuses a requested leadership transfer, because only {@code reachable} other members respond and an election
     * takes {@code needed}. Called on the lifecycle thread.
     */
    public void refuse(final int needed, final int reachable) {
        membersNeeded = needed;
        membersReachable = reachable;
        stage.compareAndSet(Stage.REQUESTED, Stage.REFUSED);
    }

    /** Returns how many other members are needed to elect a leader. Valid after a leadership transfer was refused. */
    int membersNeeded() {
        return membersNeeded;
    }

    /** Returns how many other members were reachable when a leadership transfer was last refused. */
    int membersReachable() {
        return membersReachable;
    }

    /**
     * Lets a granted leadership transfer proceed, or clears a refused one. Called on the service thread after the reply
     * to the requester.
     */
    public void conclude() {
        if (!stage.compareAndSet(Stage.GRANTED, Stage.LEAVING)) {
            stage.compareAndSet(Stage.REFUSED, Stage.NONE);
        }
    }

    /**
     * Cancels a leadership transfer that was granted, but that the service thread has not acted on in time. Called on
     * the lifecycle thread.
     */
    public void expire() {
        stage.compareAndSet(Stage.GRANTED, Stage.NONE);
    }

    /**
     * Cancels any scheduled or pending leadership transfer, unless this member is already leaving the cluster for it.
     * Called on the service thread when the member is no longer the leader.
     */
    public void withdraw() {
        isScheduled = false;
        final Stage before = stage.get();
        if (before != Stage.LEAVING) {
            stage.compareAndSet(before, Stage.NONE);
        }
    }

    /**
     * Completes a leadership transfer once this member has rejoined, so that another can be requested. Called on the
     * lifecycle thread.
     */
    public void end() {
        stage.compareAndSet(Stage.LEAVING, Stage.NONE);
    }
}
