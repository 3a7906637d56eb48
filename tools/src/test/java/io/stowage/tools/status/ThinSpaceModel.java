package io.stowage.tools.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.engine.state.ConfigTable;
import io.stowage.server.health.Fill;
import io.stowage.server.health.ThinSpace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A reference model of the engine's totals for thin data, which computes them from full listings. */
final class ThinSpaceModel {
    private static final long ALL_PPM = 1_000_000;

    private ThinSpaceModel() {}

    static List<ThinSpace> of(final BlockingQueries state) {
        final List<HeadroomRow> headroom = new CapacityQueries(state).headroom();
        final List<LossRow> losses = new CapacityQueries(state).worstLosses();
        final List<ConfigRow> config = state.config();
        final List<SpaceRow> space = state.space();
        if (space.stream().noneMatch(ThinSpaceModel::holdsThin)) {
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
            if (disks.stream().map(Disk::space).anyMatch(ThinSpaceModel::holdsThin)) {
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
