package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.ThinSpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ThinLimit;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.ConfigTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The space for thin data in a pool tier that holds some, and accepts less thin data than thick.
 *
 * @param limit the setting that restricts it most: the thin watermark or the oversubscription.
 * @param limitPpm that setting's value.
 * @param usedBytes the usage that counts towards the limit.
 * @param usableBytes the maximum usage, which is below the current one if the limit is exceeded.
 * @param newBytes the space available to new thin data.
 */
public record ThinSpace(
        int pool, Tier tier, ConfigKey limit, long limitPpm, long usedBytes, long usableBytes, long newBytes) {
    private static final long ALL_PPM = 1_000_000;

    static List<ThinSpace> of(
            final BlockingQueries state,
            final List<HeadroomRow> headroom,
            final List<LossRow> losses,
            final List<ConfigRow> config) {
        final List<ThinSpaceRow> totals = new CapacityQueries(state).thinSpace();
        return totals.size() < headroom.size()
                ? fromListings(state, headroom, losses, config)
                : totals.stream()
                        .filter(row -> row.limit() != ThinLimit.NONE)
                        .map(ThinSpace::fromTotals)
                        .toList();
    }

    private static ThinSpace fromTotals(final ThinSpaceRow row) {
        final ConfigKey limit =
                row.limit() == ThinLimit.WATERMARK ? ConfigKey.THIN_WATERMARK_PPM : ConfigKey.OVERSUBSCRIPTION_PPM;
        return new ThinSpace(
                row.pool(), row.tier(), limit, row.limitPpm(), row.usedBytes(), row.usableBytes(), row.newBytes());
    }

    /** Computes the totals for a server before version 0.7, which does not report them. */
    private static List<ThinSpace> fromListings(
            final BlockingQueries state,
            final List<HeadroomRow> headroom,
            final List<LossRow> losses,
            final List<ConfigRow> config) {
        final List<SpaceRow> space = state.space();
        if (space.stream().noneMatch(ThinSpace::holdsThin)) {
            return List.of();
        }
        final Map<Integer, ChunkRow> chunks =
                state.chunks().stream().collect(Collectors.toMap(ChunkRow::chunk, Function.identity()));
        final Map<Integer, List<Disk>> byPool = space.stream()
                .flatMap(row -> Stream.ofNullable(chunks.get(row.chunk())).map(chunk -> new Disk(chunk, row)))
                .collect(Collectors.groupingBy(disk -> disk.chunk().pool()));
        final List<ThinSpace> found = new ArrayList<>();
        for (final HeadroomRow row : headroom) {
            final List<Disk> disks = byPool.getOrDefault(row.pool(), List.of()).stream()
                    .filter(disk -> disk.space().tier() == row.tier())
                    .toList();
            if (disks.stream().map(Disk::space).anyMatch(ThinSpace::holdsThin)) {
                final int widest = losses.stream()
                        .filter(loss -> loss.pool() == row.pool() && loss.tier() == row.tier())
                        .mapToInt(LossRow::widest)
                        .reduce(1, Math::max);
                new EligibleDisks(
                                disks.stream()
                                        .filter(disk -> Fill.takesNewData(disk.chunk()))
                                        .toList(),
                                widest,
                                config)
                        .thinSpace(row)
                        .ifPresent(found::add);
            }
        }
        return List.copyOf(found);
    }

    private static boolean holdsThin(final SpaceRow row) {
        return row.thinNominal() + row.thinPending() > 0;
    }

    /**
     * Returns the used share of the limit for thin-provisioned data, or 1 if nothing is usable. At 1 or more, new thin
     * data is refused.
     */
    double share() {
        return usableBytes == 0 ? 1 : (double) usedBytes / usableBytes;
    }

    /** Describes how much thin data is still accepted, such as {@code no new thin data}. */
    public String availableText() {
        return (newBytes == 0 ? "no" : "only " + Figures.bytes(newBytes) + " of") + " new thin data";
    }

    /**
     * Returns a line to follow the tier's free space for thick data, such as {@code but no new thin data: ...}. It is
     * empty if both amounts would be printed alike.
     */
    public Optional<String> caveat(final long thickBytes) {
        return rounded(newBytes).equals(rounded(thickBytes))
                ? Optional.empty()
                : Optional.of("but " + availableText() + ": " + why());
    }

    /** An exact size is printed without decimals, so "10 GiB" and "10.0 GiB" must count as the same. */
    private static String rounded(final long bytes) {
        return Figures.bytes(bytes).replace(".0 ", " ");
    }

    /** Describes the limit, such as {@code thin data may fill 90.0 % of a chunk (THIN_WATERMARK_PPM)}. */
    public String why() {
        return (limit == ConfigKey.THIN_WATERMARK_PPM ? "thin data may fill " : "thin data may be promised ")
                + Figures.percent(limitPpm, ALL_PPM) + " of a chunk (" + limit + ')';
    }

    private record Disk(ChunkRow chunk, SpaceRow space) {
        long allocated() {
            return space.allocated();
        }

        long nominal() {
            return space.thick()
                    + space.thickPending()
                    + space.thickRx()
                    + space.thinNominal()
                    + space.thinPending()
                    + space.thinRx()
                    + space.prefetched();
        }

        long share(final long ppm) {
            return ConfigTable.share(space.capacity(), ppm);
        }
    }

    /**
     * Computes how much more thin-provisioned data fits on a tier's chunks that accept new data, with the same limits
     * as the engine's {@code SpaceLimits}.
     */
    private record EligibleDisks(List<Disk> disks, int widest, List<ConfigRow> config) {
        Optional<ThinSpace> thinSpace(final HeadroomRow row) {
            final long thickPpm = ALL_PPM - setting(ConfigKey.HEADROOM_NEW_PPM);
            final long watermarkPpm = Math.min(thickPpm, setting(ConfigKey.THIN_WATERMARK_PPM));
            final long promisedPpm = setting(ConfigKey.OVERSUBSCRIPTION_PPM);
            final ToLongFunction<Disk> toWatermark = disk -> disk.share(watermarkPpm) - disk.allocated();
            final ToLongFunction<Disk> toPromise = disk -> disk.share(promisedPpm) - disk.nominal();
            final long thin =
                    fittingBytes(disk -> Math.min(toWatermark.applyAsLong(disk), toPromise.applyAsLong(disk)));
            if (thin >= Math.min(row.newBytes(), fittingBytes(disk -> disk.share(thickPpm) - disk.allocated()))) {
                return Optional.empty();
            }
            final boolean isPromised = watermarkPpm == thickPpm || fittingBytes(toPromise) < fittingBytes(toWatermark);
            final long ppm = isPromised ? promisedPpm : watermarkPpm;
            final long used = disks.stream()
                    .mapToLong(isPromised ? Disk::nominal : Disk::allocated)
                    .sum();
            final long allowed =
                    disks.stream().mapToLong(disk -> disk.share(ppm)).sum();
            return Optional.of(new ThinSpace(
                    row.pool(),
                    row.tier(),
                    isPromised ? ConfigKey.OVERSUBSCRIPTION_PPM : ConfigKey.THIN_WATERMARK_PPM,
                    ppm,
                    used,
                    thin == 0 ? Math.min(used, allowed) : used + thin,
                    thin));
        }

        /**
         * Returns the raw bytes of new extents that fit into the chunks' free space, as given by {@code freeBytes}.
         * Each segment of an extent needs its own node, or chunk, depending on {@code MIN_SPREAD}. An extent is assumed
         * to have as many segments as the pool's widest, but no more than there are such nodes or chunks.
         */
        private long fittingBytes(final ToLongFunction<Disk> freeBytes) {
            final long segmentBytes = Math.max(1, setting(ConfigKey.EXTENT_BYTES));
            final boolean isByNode = setting(ConfigKey.MIN_SPREAD) != 0;
            final long[] segments = disks.stream()
                    .collect(Collectors.groupingBy(
                            disk -> isByNode
                                    ? disk.chunk().node()
                                    : disk.chunk().chunk(),
                            Collectors.summingLong(disk -> Math.max(0, freeBytes.applyAsLong(disk)) / segmentBytes)))
                    .values()
                    .stream()
                    .mapToLong(Long::longValue)
                    .sorted()
                    .toArray();
            final int width = Math.min(widest, segments.length);
            long rest = Arrays.stream(segments).sum();
            long extents = rest;
            // Each of the largest nodes holds at most one segment per extent, so the others must hold the rest.
            for (int largest = 0; largest < width; largest++) {
                extents = Math.min(extents, rest / (width - largest));
                rest -= segments[segments.length - 1 - largest];
            }
            return extents * width * segmentBytes;
        }

        private long setting(final ConfigKey key) {
            return config.stream()
                    .filter(row -> row.key() == key)
                    .mapToLong(ConfigRow::value)
                    .findFirst()
                    .orElse(0);
        }
    }
}
