package io.stowage.server.admin;

import io.stowage.server.events.EventHistory;
import io.stowage.server.tls.TlsDoor;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a host tells its admin port, from the first moment of its start on. Written by the host, read by any thread. */
public final class HostStatus {
    private final StateQueries queries = new StateQueries();
    private final LatencyHistogram batchTimes = new LatencyHistogram();
    private volatile Supplier<String> obstacle = () -> "the start";
    private volatile Supplier<@Nullable Throwable> failure = () -> null;
    private volatile BooleanSupplier hasReloadFailed = () -> false;
    private volatile BooleanSupplier isLeading = () -> false;
    private volatile BooleanSupplier isStalled = () -> false;
    private volatile LongSupplier overflowCount = () -> 0;
    private volatile @Nullable ServerCounters counters;
    private volatile @Nullable UUID cluster;
    private volatile @Nullable TlsDoor tls;
    private volatile @Nullable EventHistory events;

    /** A host that begins to start. */
    public HostStatus() {}

    /**
     * What the host waits for before it serves.
     *
     * @param value gives a few words; empty ones: it serves.
     */
    public void waitsFor(final Supplier<String> value) {
        obstacle = value;
    }

    /**
     * Why the host ended by itself.
     *
     * @param value gives null as long as it has not.
     */
    public void endedBy(final Supplier<@Nullable Throwable> value) {
        failure = value;
    }

    /**
     * Whether the host answers clients, and so tells the cluster's figures.
     *
     * @param value true for a server that stands alone, and for a leader.
     */
    public void leadsWhen(final BooleanSupplier value) {
        isLeading = value;
    }

    /** Whether the engine's thread is blocked, in which case the host is not ready. */
    public void stallsWhen(final BooleanSupplier value) {
        isStalled = value;
    }

    /** The counters, new ones whenever a member joins its cluster again. */
    public void counters(final ServerCounters value) {
        counters = value;
    }

    /** How many datagrams of chunks the kernel has dropped; asked when the metrics are read. */
    public void overflowCount(final LongSupplier value) {
        overflowCount = value;
    }

    long overflowCount() {
        return overflowCount.getAsLong();
    }

    /** Whether changed certificates or secrets cannot be loaded; asked when the metrics are read. */
    public void reloadFailsWhen(final BooleanSupplier value) {
        hasReloadFailed = value;
    }

    boolean hasReloadFailed() {
        return hasReloadFailed.getAsBoolean();
    }

    /** The door for TLS, once it is open. */
    public void tls(final TlsDoor value) {
        tls = value;
    }

    /** {@return the door for TLS; null: there is none} */
    public @Nullable TlsDoor tls() {
        return tls;
    }

    /** Has the engine's events kept. Before the engine starts. */
    public void keepEvents() {
        events = new EventHistory(EventHistory.CAPACITY);
    }

    /** {@return the recent events; null: none are kept} */
    public @Nullable EventHistory events() {
        return events;
    }

    /** The cluster that is served. */
    public void cluster(final UUID value) {
        cluster = value;
    }

    /** {@return where the engine's thread answers queries} */
    public StateQueries queries() {
        return queries;
    }

    /** {@return where the engine's thread counts how long batches take} */
    public LatencyHistogram batchTimes() {
        return batchTimes;
    }

    String obstacle() {
        final Throwable fault = failure.get();
        if (fault != null) {
            return "a restart, because it has stopped: " + fault.getMessage();
        }
        return isStalled.getAsBoolean() ? "the engine's thread, which is blocked; check the disk" : obstacle.get();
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
