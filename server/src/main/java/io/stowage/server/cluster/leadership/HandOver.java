package io.stowage.server.cluster.leadership;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * The state machine of a hand-over. The service ({@link LeadershipControl}) asks, the host ({@link HandOverHost}) looks whether another member
 * can lead, the service answers who wanted it, the host goes.
 *
 * <pre>
 *  NONE --ask--&gt; ASKED --grant--&gt; GRANTED --conclude--&gt; LEAVING --end--&gt; NONE
 *                  +--refuse--&gt; REFUSED --conclude--&gt; NONE      GRANTED --expire--&gt; NONE
 *  any but LEAVING --withdraw--&gt; NONE
 *  any --resign--&gt; LEAVING
 * </pre>
 *
 * <p>An operator asks once, and gets the answer. Maintenance waits for no answer: it {@linkplain #want wants}, and asks again as long as nothing
 * has come of it, whether too few others were there, an operator's question was before it, or the service took too long.
 *
 * <p>Thread-safe: one thread of the service, one of the host.
 */
public final class HandOver {
    /** How far it has come. */
    enum Stage {
        /** Nobody wants it. */
        NONE,
        /** The service asks the host. */
        ASKED,
        /** Another member can lead. */
        GRANTED,
        /** No other member can lead. */
        REFUSED,
        /** The answer was sent; the host takes this member out of the cluster for a while. */
        LEAVING
    }

    static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.NONE);
    private volatile int membersNeeded;
    private volatile int membersHeard;

    // What maintenance wants; the service's thread alone looks at it.
    private boolean isWanted;
    private boolean hasTried;
    private long triedNs;

    Stage stage() {
        return stage.get();
    }

    /** By the service. False where one is under way. */
    boolean ask() {
        return stage.compareAndSet(Stage.NONE, Stage.ASKED);
    }

    /** By the service: maintenance wants a hand-over, until there is one or it is withdrawn. */
    void want() {
        isWanted = true;
        hasTried = false;
    }

    /** By the service, in every turn: asks for maintenance where that is due, and tells whether it did. */
    boolean askIfWanted(final long nowNs, final BooleanSupplier isStillWanted) {
        if (!isWanted || stage() != Stage.NONE || (hasTried && nowNs - triedNs < RETRY_INTERVAL_NS)) {
            return false;
        }
        isWanted = isStillWanted.getAsBoolean();
        if (!isWanted || !ask()) {
            return false;
        }
        hasTried = true;
        triedNs = nowNs;
        return true;
    }

    /** By the host: another member can lead. */
    void grant() {
        stage.compareAndSet(Stage.ASKED, Stage.GRANTED);
    }

    /** By the host: this member is unfit to lead. The service is not asked, because it may be waiting for the disk. */
    void resign() {
        stage.set(Stage.LEAVING);
    }

    /** By the host: too few others are there. */
    void refuse(final int needed, final int heard) {
        membersNeeded = needed;
        membersHeard = heard;
        stage.compareAndSet(Stage.ASKED, Stage.REFUSED);
    }

    /** Other members that it takes to elect a leader, once it was refused. */
    int membersNeeded() {
        return membersNeeded;
    }

    /** Other members that were heard of, once it was refused. */
    int membersHeard() {
        return membersHeard;
    }

    /** By the service: whoever asked was answered. */
    void conclude() {
        if (!stage.compareAndSet(Stage.GRANTED, Stage.LEAVING)) {
            stage.compareAndSet(Stage.REFUSED, Stage.NONE);
        }
    }

    /** By the host: the service has not answered in time, as if it had not asked. */
    void expire() {
        stage.compareAndSet(Stage.GRANTED, Stage.NONE);
    }

    /** By the service: it leads no longer, there is nothing to hand over. */
    void withdraw() {
        isWanted = false;
        final Stage before = stage.get();
        if (before != Stage.LEAVING) {
            stage.compareAndSet(before, Stage.NONE);
        }
    }

    /** By the host: this member is back. */
    void end() {
        stage.compareAndSet(Stage.LEAVING, Stage.NONE);
    }
}
