package io.stowage.server.admin;

import io.stowage.engine.Engine;
import io.stowage.server.driver.EmbeddedDriver;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.events.EventHistory;
import io.stowage.server.snapshot.StorageStatus;
import io.stowage.server.tls.TlsListener;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The status that a host exposes to its admin listener, from the beginning of startup. The host writes it, and any
 * thread may read it.
 */
public final class HostStatus {
    private static final Logger LOGGER = LoggerFactory.getLogger(HostStatus.class);
    private static final String AFTER_STATE_LOSS =
            "a restore or a start afresh: the cluster has lost its state, because"
                    + " it started empty and a disk has one of its chunk ids (docs/operating/backup.md)";

    public final StorageStatus storage = new StorageStatus();
    private final StateQueries queries = new StateQueries();
    private final LatencyHistogram batchTimes = new LatencyHistogram();
    private volatile Supplier<String> notReadyReason = () -> "the start";
    private volatile Supplier<@Nullable Throwable> failure = () -> null;
    private volatile BooleanSupplier hasReloadFailed = () -> false;
    private volatile BooleanSupplier isLeading = () -> false;
    private volatile BooleanSupplier isStarting = () -> true;
    private volatile Supplier<String> stalledStage = () -> "";
    private volatile LongSupplier overflowCount = () -> 0;
    private volatile Supplier<String> memberState = () -> "standalone";
    private volatile IntSupplier recentElections = () -> 0;
    volatile @Nullable EmbeddedDriver driver;
    private volatile @Nullable ServerCounters counters;
    private volatile @Nullable UUID cluster;
    private volatile @Nullable MemberEncryption encryption;
    private volatile @Nullable TlsListener tls;
    private volatile @Nullable EventHistory events;
    private volatile boolean isStateLost;

    public HostStatus() {}

    /** Publishes whether the engine refuses commands because the state is lost. Call on the engine's thread. */
    public void observe(final Engine engine) {
        if (engine.isStateLost() != isStateLost) {
            isStateLost = engine.isStateLost();
            if (isStateLost) {
                LOGGER.error("every command is refused until {}", AFTER_STATE_LOSS);
            }
        }
    }

    /**
     * Sets the source of the readiness status.
     *
     * @param value supplies a short description of what the host is waiting for, or an empty string if it is ready.
     */
    public void waitsFor(final Supplier<String> value) {
        notReadyReason = value;
    }

    /**
     * Sets the source of the fatal error that stopped the host.
     *
     * @param value supplies null while there is none.
     */
    public void endedBy(final Supplier<@Nullable Throwable> value) {
        failure = value;
    }

    /**
     * Sets the test for whether the host answers clients, and therefore exports cluster-wide metrics.
     *
     * @param value supplies true for a standalone server or a leader.
     */
    public void leadsWhen(final BooleanSupplier value) {
        isLeading = value;
    }

    /** Sets the test for whether the host is still starting, which is true until this is called. */
    public void startsWhile(final BooleanSupplier value) {
        isStarting = value;
    }

    /** Sets the sources of a member's state, and of the number of elections that it has seen lately. */
    public void member(final Supplier<String> state, final IntSupplier elections) {
        memberState = state;
        recentElections = elections;
    }

    public String memberState() {
        return memberState.get();
    }

    public int recentElections() {
        return recentElections.getAsInt();
    }

    boolean isStarting() {
        return isStarting.getAsBoolean();
    }

    /** Sets the source of the stalled stage that keeps the host from serving; it is empty if there is none. */
    public void stalledAt(final Supplier<String> value) {
        stalledStage = value;
    }

    /** Sets the counters. A member gets new ones each time it rejoins its cluster. */
    public void counters(final ServerCounters value) {
        counters = value;
    }

    /** Sets the source of the number of chunk datagrams that the kernel has dropped. It is read on each scrape. */
    public void overflowCount(final LongSupplier value) {
        overflowCount = value;
    }

    long overflowCount() {
        return overflowCount.getAsLong();
    }

    /** Sets the test for whether changed certificates or secrets failed to load. It runs on each scrape. */
    public void reloadFailsWhen(final BooleanSupplier value) {
        hasReloadFailed = value;
    }

    boolean hasReloadFailed() {
        return hasReloadFailed.getAsBoolean();
    }

    /** Sets the TLS listener, once it is open. */
    public void tls(final TlsListener value) {
        tls = value;
    }

    /** {@return the TLS listener, or null if there is none} */
    public @Nullable TlsListener tls() {
        return tls;
    }

    public void encryption(final MemberEncryption value) {
        encryption = value;
    }

    public void driver(final @Nullable EmbeddedDriver value) {
        driver = value;
    }

    /** {@return the encryption between members, or null on a standalone server} */
    public @Nullable MemberEncryption encryption() {
        return encryption;
    }

    /** Returns whether this is a member that exchanges only encrypted datagrams with the others. */
    public boolean requiresEncryption() {
        final MemberEncryption current = encryption;
        return current != null && current.isRequired();
    }

    /** Enables the history of engine events. Call before the engine starts. */
    public void enableEventHistory() {
        events = new EventHistory(EventHistory.CAPACITY);
    }

    /** {@return the recent events, or null if the history is disabled} */
    public @Nullable EventHistory events() {
        return events;
    }

    public void cluster(final UUID value) {
        cluster = value;
    }

    /** {@return the mailbox through which other threads query the engine} */
    public StateQueries queries() {
        return queries;
    }

    /** {@return the histogram in which the engine thread records batch durations} */
    public LatencyHistogram batchTimes() {
        return batchTimes;
    }

    /** Returns what the host is waiting for, or an empty string if it is ready. */
    public String notReadyReason() {
        final Throwable fault = failure.get();
        if (fault != null) {
            return "a restart, because it has stopped: " + fault.getMessage();
        }
        if (isStateLost) {
            return AFTER_STATE_LOSS;
        }
        final String stalled = stalledStage.get();
        return stalled.isEmpty() ? notReadyReason.get() : stalled;
    }

    @Nullable
    Throwable failure() {
        return failure.get();
    }

    boolean isLeading() {
        return isLeading.getAsBoolean();
    }

    @Nullable
    ServerCounters counters() {
        return counters;
    }

    @Nullable
    UUID cluster() {
        return cluster;
    }
}
