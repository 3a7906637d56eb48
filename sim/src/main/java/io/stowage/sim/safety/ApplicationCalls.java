package io.stowage.sim.safety;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import io.stowage.sim.simulation.World;
import io.stowage.sim.store.SimulatedKeeper;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects random faults into the calls that one {@code ExtentKeeper} makes to its extent table and disks. Some calls
 * throw or fail, and some disk operations are delayed by up to 15 s.
 */
final class ApplicationCalls implements ExtentTable, TieredDisks {
    /**
     * How long after a failed call the outcome of a save may still be unknown. It exceeds the keeper's retry interval
     * for extent table calls.
     */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);

    enum Call {
        EXTENT(1),
        POLICY(3),
        SAVE(20),
        REMOVE(50),
        WAS_DELETED(20),
        LISTENER(10),
        COPY(30),
        CONVERT(30),
        LIST(5),
        DELETE(20);

        /**
         * The probability, per thousand calls, of each kind of injected fault. Frequent calls have a lower one, so that
         * work still gets done.
         */
        private final int perMille;

        Call(final int perMille) {
            this.perMille = perMille;
        }
    }

    /** The injected unchecked exception, such as a database library might throw. */
    static final class InjectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InjectedException(final Call call) {
            super("injected into " + call);
        }
    }

    /** The copies in progress, by extent ID. */
    final Map<Long, Copy> copies = new TreeMap<>();

    final Map<Long, Conversion> conversions = new TreeMap<>();

    private final Map<Long, List<Chunk>> lastDestinations = new TreeMap<>();
    private final Map<Integer, Integer> runningListings = new TreeMap<>();
    private final World world;
    private final ExtentApplication application;
    private final SimulatedKeeper keeper;
    private boolean isFaulty;
    private long failedAtNs = Long.MIN_VALUE;

    private @Nullable Call alwaysFailing;
    private int failures;
    private int copyDelayMs;
    private long firstFailureNs;

    ApplicationCalls(final World world, final ExtentApplication application, final SimulatedKeeper keeper) {
        this.world = world;
        this.application = application;
        this.keeper = keeper;
    }

    /**
     * Enables random faults. Call this only after the keeper has started, because an exception in its constructor ends
     * the process.
     */
    void enableFaults() {
        isFaulty = true;
    }

    void delayCopies(final int ms) {
        copyDelayMs = ms;
    }

    /**
     * Makes every extent table, disk or listener call of the kind {@code call} throw; null ends this. Resets the
     * failure count.
     */
    void failAlways(final @Nullable Call call) {
        alwaysFailing = call;
        failures = 0;
    }

    @Nullable
    Call alwaysFailing() {
        return alwaysFailing;
    }

    /**
     * Returns whether, since {@link #failAlways} was last called, at least {@code times} calls have thrown an injected
     * exception, and the latest injected fault came at least {@code durationNs} after the first of them.
     */
    boolean keepsFailing(final int times, final long durationNs) {
        return failures >= times && failedAtNs - firstFailureNs >= durationNs;
    }

    /**
     * Returns whether an exception, failure or hang was injected into any call in the last two seconds. If so, the
     * {@code ExtentKeeper} may not yet know whether a failed save of an extent took effect.
     */
    boolean mayBeInDoubt() {
        return hasFailedSince(world.nowNs() - RETRY_NS);
    }

    boolean hasFailedSince(final long timeNs) {
        return failedAtNs >= timeNs;
    }

    @Override
    public Collection<Extent> extents() {
        return keeper.table().extents();
    }

    @Override
    public @Nullable Extent extent(final long id) {
        mayThrow(Call.EXTENT);
        return keeper.table().extent(id);
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        mayThrow(Call.POLICY);
        return application.policy(extent.id());
    }

    @Override
    public void save(final Extent extent) throws IOException {
        mayFail(Call.SAVE);
        keeper.table().save(extent);
        application.onSaved(extent);
        if (injectFault("save threw after storing", Call.SAVE)) {
            throw new InjectedException(Call.SAVE);
        }
    }

    @Override
    public void remove(final long id) throws IOException {
        mayFail(Call.REMOVE);
        keeper.table().remove(id);
        application.onRemoved(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        mayThrow(Call.WAS_DELETED);
        return keeper.table().wasDeleted(id);
    }

    @Override
    public @Nullable TableIdentity loadTableIdentity() {
        return keeper.table().loadTableIdentity();
    }

    @Override
    public void saveTableIdentity(final TableIdentity identity) throws IOException {
        mayFail(Call.SAVE);
        keeper.table().saveTableIdentity(identity);
        mayThrow(Call.SAVE);
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        final CompletableFuture<Long> result = start(
                Call.COPY,
                () -> keeper.delay(copyDelayMs).thenCompose(_ -> keeper.disks().copy(copy)));
        copies.put(copy.extent().id(), copy);
        lastDestinations.put(copy.extent().id(), List.of(copy.destination()));
        return result.whenComplete((_, _) -> copies.remove(copy.extent().id()));
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        final CompletableFuture<Long> result =
                start(Call.CONVERT, () -> keeper.disks().convert(conversion));
        conversions.put(conversion.extent().id(), conversion);
        lastDestinations.put(conversion.extent().id(), conversion.destinations());
        return result.whenComplete(
                (_, _) -> conversions.remove(conversion.extent().id()));
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        final CompletableFuture<List<StoredSegment>> result =
                start(Call.LIST, () -> keeper.disks().list(chunk, tier));
        runningListings.merge(chunk.id(), 1, Integer::sum);
        return result.whenComplete((_, _) -> runningListings.merge(chunk.id(), -1, Integer::sum));
    }

    /** Returns whether a destination of the extent's last copy or conversion is being listed. */
    boolean isListingDestination(final long extent) {
        return lastDestinations.getOrDefault(extent, List.of()).stream()
                .anyMatch(chunk -> runningListings.getOrDefault(chunk.id(), 0) > 0);
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return start(
                Call.DELETE, () -> keeper.disks().delete(chunk, tier, extent).thenApply(_ -> extent));
    }

    void mayThrow(final Call call) {
        if (call == alwaysFailing || injectFault("application call threw", call)) {
            failedAtNs = world.nowNs();
            firstFailureNs = failures++ == 0 ? failedAtNs : firstFailureNs;
            throw new InjectedException(call);
        }
    }

    private void mayFail(final Call call) throws IOException {
        mayThrow(call);
        if (injectFault("application call failed", call)) {
            throw new IOException(new InjectedException(call));
        }
    }

    /**
     * Runs a disk operation with random faults: it may throw at once, or else fail or be delayed by up to 15 s, either
     * before or after it takes effect.
     */
    private <T> CompletableFuture<T> start(final Call call, final Supplier<CompletableFuture<T>> operation) {
        mayThrow(call);
        if (injectFault("application call failed", call)) {
            final CompletableFuture<T> failure = CompletableFuture.failedFuture(new InjectedException(call));
            return world.chance(500) ? failure : operation.get().thenCompose(_ -> failure);
        }
        final int delayMs = injectFault("application call hung", call)
                ? 5_000 + world.below(10_000)
                : call != Call.LIST && world.drawFault("slow disk operation", 300) ? world.below(5_000) : 0;
        if (delayMs == 0) {
            return operation.get();
        }
        return world.chance(500)
                ? keeper.delay(delayMs).thenCompose(_ -> operation.get())
                : operation.get().thenCompose(result -> keeper.delay(delayMs).thenApply(_ -> result));
    }

    private boolean injectFault(final String fault, final Call call) {
        final boolean isInjected = isFaulty && world.drawAndCountFault(fault, call.perMille);
        failedAtNs = isInjected ? world.nowNs() : failedAtNs;
        return isInjected;
    }
}
