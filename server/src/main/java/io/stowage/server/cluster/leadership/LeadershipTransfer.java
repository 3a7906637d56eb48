package io.stowage.server.cluster.leadership;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * The state machine of a leadership transfer. The service ({@link LeadershipControl}) requests it, the host
 * ({@link LeadershipTransferRunner}) checks that another member can lead, the service replies to the requester, and the host leaves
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
    enum Stage {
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
    private volatile int membersNeeded;
    private volatile int membersReachable;

    // The state of a transfer for maintenance. Confined to the service thread.
    private boolean isScheduled;
    private boolean hasTried;
    private long triedNs;

    Stage stage() {
        return stage.get();
    }

    /** Requests a transfer, or returns false if one is in progress. Called by the service. */
    boolean request() {
        return stage.compareAndSet(Stage.NONE, Stage.REQUESTED);
    }

    /** Schedules a transfer for maintenance, to be retried until it succeeds or is withdrawn. Called by the service. */
    void schedule() {
        isScheduled = true;
        hasTried = false;
    }

    /**
     * Requests the scheduled transfer if an attempt is due, and returns whether it did. Called by the service in each
     * duty cycle.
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

    /** Grants the request, because another member can lead. Called by the host. */
    void grant() {
        stage.compareAndSet(Stage.REQUESTED, Stage.GRANTED);
    }

    /**
     * Forces a transfer, because this member is unfit to lead. Called by the host. It bypasses the service, which may
     * be blocked on the disk.
     */
    void resign() {
        stage.set(Stage.LEAVING);
    }

    /** Refuses the request, because too few other members are reachable. Called by the host. */
    void refuse(final int needed, final int reachable) {
        membersNeeded = needed;
        membersReachable = reachable;
        stage.compareAndSet(Stage.REQUESTED, Stage.REFUSED);
    }

    /** Returns how many other members are needed to elect a leader. Valid after a refusal. */
    int membersNeeded() {
        return membersNeeded;
    }

    /** Returns how many other members were reachable. Valid after a refusal. */
    int membersReachable() {
        return membersReachable;
    }

    /**
     * Proceeds with a granted transfer or clears a refused one. Called by the service after it has replied to the
     * requester.
     */
    void conclude() {
        if (!stage.compareAndSet(Stage.GRANTED, Stage.LEAVING)) {
            stage.compareAndSet(Stage.REFUSED, Stage.NONE);
        }
    }

    /** Cancels a granted transfer that the service has not concluded in time. Called by the host. */
    void expire() {
        stage.compareAndSet(Stage.GRANTED, Stage.NONE);
    }

    /** Cancels any pending transfer, because this member is no longer the leader. Called by the service. */
    void withdraw() {
        isScheduled = false;
        final Stage before = stage.get();
        if (before != Stage.LEAVING) {
            stage.compareAndSet(before, Stage.NONE);
        }
    }

    /** Completes the transfer once this member has rejoined. Called by the host. */
    void end() {
        stage.compareAndSet(Stage.LEAVING, Stage.NONE);
    }
}
