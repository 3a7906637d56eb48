package io.stowage.model.space;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A simple second implementation of space accounting, against which tests check the engine. It computes each chunk's
 * used space from reports and reservations kept in plain collections.
 *
 * <p>Callers pass only the commands that the engine accepted: the model does not validate sessions, incarnations or
 * versions. It keeps running sums for each key, which {@link #verify} recomputes.
 */
public final class SpaceModel {
    static final List<Priority> PRIORITIES = List.of(Priority.NORMAL, Priority.PRIORITIZED);
    private static final Set<Tier> NO_TIERS = Set.of();
    private static final List<Tier> TIERS = List.of(Tier.CAPACITY, Tier.PERFORMANCE);

    private final Map<Integer, Ledger> ledgers = new TreeMap<>();
    private final Map<RowKey, Amount> reported = new HashMap<>();
    private final Map<RowKey, Amount> pending = new HashMap<>();
    private final Map<Integer, Map<Tier, MeasuredTier>> measured = new HashMap<>();
    private final Map<Integer, Set<Tier>> offered = new HashMap<>();
    private final Map<ConfigKey, Long> settings = new EnumMap<>(ConfigKey.class);
    private final Map<Integer, Map<ConfigKey, Long>> overrides = new HashMap<>();

    /** Creates a model of a cluster without chunks. */
    public SpaceModel() {}

    public void configure(final ConfigKey key, final long value) {
        settings.put(key, value);
    }

    /** Gives a pool its own value of a setting. */
    public void override(final int pool, final ConfigKey key, final long value) {
        overrides.computeIfAbsent(pool, _ -> new EnumMap<>(ConfigKey.class)).put(key, value);
    }

    public void resetOverride(final int pool, final ConfigKey key) {
        overrides.computeIfAbsent(pool, _ -> new EnumMap<>(ConfigKey.class)).remove(key);
    }

    public Settings settings() {
        return new Settings(settings, overrides);
    }

    /** Updates a chunk's offered tiers, capacities and measured thin usage from its keepalive. */
    public void keepAlive(final KeepAlive keepAlive) {
        for (final Tier tier : TIERS) {
            final MeasuredTier measuredTier = measuredTier(keepAlive.chunk(), tier);
            final KeepAlive.TierReading reading = keepAlive.tiers().get(tier);
            if (reading == null) {
                PRIORITIES.forEach(priority -> measuredTier.onOmitted(
                        priority, terms(keepAlive.chunk(), tier, priority).thinNominal()));
            } else {
                measuredTier.keepAlive(reading, keepAlive.fence(), keepAlive.position());
            }
        }
        offered.put(keepAlive.chunk(), Set.copyOf(keepAlive.tiers().keySet()));
    }

    /**
     * Returns the reading with its total and failed bytes capped at the tier's current size, which is 0 if the chunk
     * does not offer it. Used for a tier that is not allowed to grow.
     */
    public KeepAlive.TierReading capAtLastTotal(final int chunk, final Tier tier, final KeepAlive.TierReading reading) {
        final long total = Math.min(reading.total(), total(chunk, tier));
        return new KeepAlive.TierReading(
                total, Math.min(reading.failed(), total), reading.thinUsedNormal(), reading.thinUsedPrioritized());
    }

    /**
     * Handles a connection of extent manager {@code em}. A higher {@code incarnation} means that it restarted, so its
     * next space report will replace all its earlier reservations.
     */
    public void connected(final int em, final long incarnation) {
        ledger(em).connected(incarnation);
    }

    /**
     * Counts {@code amount} as reserved by extent manager {@code em} until it is released, or replaced by a space
     * report numbered higher than {@code version}.
     */
    public void reserve(final int em, final long version, final RowKey key, final Amount amount) {
        add(ledger(em).pending(version), key, amount);
        add(pending, key, amount);
    }

    /**
     * Releases space that extent manager {@code em} reserved while its report counter was {@code version}.
     *
     * @param amount the positive amount to release.
     * @throws IllegalStateException if less was reserved.
     */
    public void free(final int em, final long version, final RowKey key, final Amount amount) {
        final Map<RowKey, Amount> rows = ledger(em).pending(version);
        final Amount left = rows.getOrDefault(key, Amount.NONE).minus(amount);
        if (left.isNegative()) {
            throw new IllegalStateException("extent manager " + em + " gave back more than version " + version
                    + " reserved on " + key + ": " + left);
        }
        add(rows, key, Amount.NONE.minus(amount));
        add(pending, key, Amount.NONE.minus(amount));
    }

    /**
     * Replaces the reported usage of extent manager {@code em} with {@code rows}, and drops its reservations made under
     * a report number below {@code version}. Returns the IDs of the chunks whose figures may have changed.
     */
    public Set<Integer> report(final int em, final long version, final Map<RowKey, Amount> rows) {
        final Ledger ledger = ledger(em);
        final Map<RowKey, Amount> old = new HashMap<>(ledger.reported());
        final Map<RowKey, Amount> dropped = ledger.dropBelow(version);
        dropped.forEach((key, amount) -> add(pending, key, Amount.NONE.minus(amount)));
        final Set<RowKey> touched = new LinkedHashSet<>(old.keySet());
        touched.addAll(rows.keySet());
        touched.addAll(dropped.keySet());
        for (final RowKey key : touched) {
            final Amount before = old.getOrDefault(key, Amount.NONE);
            final Amount now = rows.getOrDefault(key, Amount.NONE);
            final RowKey thick = key.with(Provision.THICK);
            final long removedThickBytes = old.getOrDefault(thick, Amount.NONE)
                            .plus(dropped.getOrDefault(thick, Amount.NONE))
                            .allBytes()
                    - rows.getOrDefault(thick, Amount.NONE).allBytes();
            final long madeThin = Math.min(now.bytes(), Math.max(0, removedThickBytes));
            add(reported, key, now.minus(before));
            becameLive(key, liveAfterReport(before, dropped.getOrDefault(key, Amount.NONE), now, madeThin));
        }
        ledger.reported().clear();
        rows.forEach((key, amount) -> add(ledger.reported(), key, amount));
        return touched.stream().map(RowKey::chunk).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Applies a correction to one entry of an extent manager's last space report.
     *
     * @throws IllegalStateException if it subtracts more than was reported.
     */
    public void delta(final int em, final RowKey key, final Amount change) {
        final Map<RowKey, Amount> rows = ledger(em).reported();
        if (rows.getOrDefault(key, Amount.NONE).plus(change).isNegative()) {
            throw new IllegalStateException(
                    "a delta of extent manager " + em + " takes more from " + key + " than was reported: " + change);
        }
        add(rows, key, change);
        add(reported, key, change);
        becameLive(key, Math.max(Math.max(0, -change.rxBytes()), change.bytes()));
    }

    /**
     * Removes an extent manager with its report and reservations, and returns the IDs of the chunks whose figures may
     * have changed.
     */
    public Set<Integer> removeExtentManager(final int em) {
        final Set<Integer> touched = report(em, Long.MAX_VALUE, Map.of());
        ledgers.remove(em);
        return touched;
    }

    /**
     * Removes a chunk.
     *
     * @throws IllegalStateException if space is still reported or reserved on it.
     */
    public void removeChunk(final int chunk) {
        for (final Map<RowKey, Amount> rows : List.of(reported, pending)) {
            rows.forEach((key, amount) -> {
                if (key.chunk() == chunk) {
                    throw new IllegalStateException("chunk " + chunk + " was removed with " + amount + " on " + key);
                }
            });
        }
        measured.remove(chunk);
        offered.remove(chunk);
    }

    /**
     * Checks the running totals by recomputing them from each extent manager's report and reservations.
     *
     * @throws IllegalStateException if they differ.
     */
    public void verify() {
        final Map<RowKey, Amount> recomputedReported = new HashMap<>();
        final Map<RowKey, Amount> recomputedPending = new HashMap<>();
        for (final Ledger ledger : ledgers.values()) {
            ledger.addReportedTo(recomputedReported);
            ledger.addPendingTo(recomputedPending);
        }
        if (!reported.equals(recomputedReported) || !pending.equals(recomputedPending)) {
            throw new IllegalStateException("the sums of the model are not what its rows say");
        }
    }

    /**
     * Returns a read-only view of an extent manager's last space report, with the deltas that it has sent since
     * applied.
     */
    public Map<RowKey, Amount> reported(final int em) {
        return Collections.unmodifiableMap(ledger(em).reported());
    }

    /**
     * Returns a read-only view of an extent manager's reservations that no space report covers yet, keyed by the value
     * of its report counter when they were made. Those from before its last restart have negative keys.
     */
    public Map<Long, Map<RowKey, Amount>> pending(final int em) {
        return Collections.unmodifiableMap(ledger(em).pending());
    }

    /** Returns the tier's last reported size in bytes, including failed bytes; 0 if the tier is not offered. */
    public long total(final int chunk, final Tier tier) {
        return offers(chunk, tier) ? measuredTier(chunk, tier).total() : 0;
    }

    /** Returns the tier's last reported size in bytes, minus failed bytes; 0 if the tier is not offered. */
    public long capacity(final int chunk, final Tier tier) {
        return offers(chunk, tier) ? measuredTier(chunk, tier).capacity() : 0;
    }

    /** Returns whether the chunk's last keepalive listed the tier. */
    public boolean offers(final int chunk, final Tier tier) {
        return offered.getOrDefault(chunk, NO_TIERS).contains(tier);
    }

    /** Returns the space figures that placement uses for a tier of a chunk. */
    public Space space(final int chunk, final Tier tier) {
        final Terms terms = terms(chunk, tier);
        return new Space(
                offers(chunk, tier),
                capacity(chunk, tier),
                terms.allocated(),
                terms(chunk, tier, Priority.PRIORITIZED).allocated(),
                terms.nominal(),
                terms.thickRx() + terms.thinRx());
    }

    /** Returns the breakdown of used space on a chunk's tier, summed over both priorities. */
    public Terms terms(final int chunk, final Tier tier) {
        return terms(chunk, tier, Priority.NORMAL).plus(terms(chunk, tier, Priority.PRIORITIZED));
    }

    /** Returns the breakdown of used space for a chunk, tier and priority. */
    public Terms terms(final int chunk, final Tier tier, final Priority priority) {
        final RowKey thick = new RowKey(chunk, tier, Provision.THICK, priority);
        final RowKey thin = new RowKey(chunk, tier, Provision.THIN, priority);
        final Amount thickHeld = reported.getOrDefault(thick, Amount.NONE);
        final Amount thickPending = pending.getOrDefault(thick, Amount.NONE);
        final Amount thinHeld = reported.getOrDefault(thin, Amount.NONE);
        final Amount thinPending = pending.getOrDefault(thin, Amount.NONE);
        final MeasuredTier chunkTier = measuredTier(chunk, tier);
        return new Terms(
                thickHeld.bytes(),
                thickPending.bytes(),
                thickHeld.rxBytes() + thickPending.rxBytes(),
                chunkTier.used(priority),
                chunkTier.fresh(priority),
                chunkTier.aging(priority),
                thinPending.bytes(),
                thinHeld.rxBytes() + thinPending.rxBytes(),
                thinHeld.bytes(),
                thickHeld.prefetchedBytes() + thinHeld.prefetchedBytes());
    }

    /**
     * Returns an upper bound on the bytes that came into use between the space reports {@code old} and {@code now}. It
     * is the larger of the growth in reported bytes and the sum of: reserved or prefetched bytes that are no longer so,
     * finished incoming copies, and {@code madeThin}.
     *
     * @param dropped the reservations that the new report replaces.
     * @param madeThin the bytes of thick segments that may have become thin.
     */
    private static long liveAfterReport(final Amount old, final Amount dropped, final Amount now, final long madeThin) {
        final long rxEnded = Math.max(0, old.rxBytes() + dropped.rxBytes() - now.rxBytes());
        final long leftReserve = Math.max(0, dropped.bytes() + old.prefetchedBytes() - now.prefetchedBytes());
        return Math.max(leftReserve + rxEnded + madeThin, now.bytes() - old.bytes());
    }

    private void becameLive(final RowKey key, final long bytes) {
        if (key.provision() == Provision.THIN) {
            final long capBytes =
                    reported.getOrDefault(key, Amount.NONE).bytes() + settings().value(ConfigKey.EXTENT_BYTES);
            measuredTier(key.chunk(), key.tier()).becameLive(key.priority(), Math.max(0, bytes), capBytes);
        }
    }

    private static void add(final Map<RowKey, Amount> rows, final RowKey key, final Amount change) {
        final Amount sum = rows.getOrDefault(key, Amount.NONE).plus(change);
        if (sum.isNone()) {
            rows.remove(key);
        } else {
            rows.put(key, sum);
        }
    }

    private Ledger ledger(final int em) {
        return ledgers.computeIfAbsent(em, absent -> new Ledger());
    }

    private MeasuredTier measuredTier(final int chunk, final Tier tier) {
        return measured.computeIfAbsent(chunk, absent -> new EnumMap<>(Tier.class))
                .computeIfAbsent(tier, absent -> new MeasuredTier());
    }
}
