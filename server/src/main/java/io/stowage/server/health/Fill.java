package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The utilisation of a pool or cluster relative to its usable space, so that new data is refused at 100 %. All displays
 * of that figure use this record.
 *
 * @param usedBytes the space allocated on chunks that are not lost.
 * @param usableBytes the used space plus the space available to new data.
 * @param rawBytes the capacity of all chunks.
 * @param lostBytes the capacity of lost chunks.
 * @param maintenanceBytes the free space on nodes in maintenance.
 * @param outOfUseBytes the free space on other chunks that accept no new data.
 * @param keptBytes the rebuild headroom.
 */
public record Fill(
        long usedBytes,
        long usableBytes,
        long rawBytes,
        long lostBytes,
        long maintenanceBytes,
        long outOfUseBytes,
        long keptBytes) {
    public static final Fill NONE = new Fill(0, 0, 0, 0, 0, 0, 0);

    /**
     * Computes the utilisation of the pool tier that {@code row} describes. The inventory {@code fleet} only needs to
     * contain the chunks that accept no new data.
     */
    public static Fill of(final HeadroomRow row, final Fleet fleet) {
        final boolean isCapacity = row.tier() == Tier.CAPACITY;
        long used = row.allocatedBytes();
        long lost = 0;
        long maintenance = 0;
        long outOfUse = 0;
        for (final ChunkRow chunk : fleet.chunks()) {
            if (chunk.pool() != row.pool() || takesNewData(chunk)) {
                continue;
            }
            final long capacity = isCapacity ? chunk.capacityBytes() : chunk.performanceBytes();
            final long allocated = isCapacity ? chunk.capacityAllocated() : chunk.performanceAllocated();
            if (chunk.health() == Health.LOST) {
                lost += capacity;
                used -= allocated;
            } else if (chunk.isolation() == Isolation.MAINTENANCE) {
                maintenance += Math.max(0, capacity - allocated);
            } else {
                outOfUse += Math.max(0, capacity - allocated);
            }
        }
        // The row and the chunks come from separate queries, and may be inconsistent.
        used = Math.max(0, used);
        return new Fill(used, used + row.newBytes(), row.capacityBytes(), lost, maintenance, outOfUse, row.keptBytes());
    }

    /** Computes the combined utilisation of the pool tiers that match a filter. */
    public static Fill of(final List<HeadroomRow> rows, final Fleet fleet, final Predicate<HeadroomRow> which) {
        return rows.stream().filter(which).map(row -> of(row, fleet)).reduce(NONE, Fill::plus);
    }

    /** Returns whether a chunk's state allows new data, regardless of its free space. */
    public static boolean takesNewData(final ChunkRow chunk) {
        return chunk.adminState() == AdminState.IN_USE
                && chunk.health() == Health.HEALTHY
                && chunk.isolation() == Isolation.NONE;
    }

    private Fill plus(final Fill other) {
        return new Fill(
                usedBytes + other.usedBytes,
                usableBytes + other.usableBytes,
                rawBytes + other.rawBytes,
                lostBytes + other.lostBytes,
                maintenanceBytes + other.maintenanceBytes,
                outOfUseBytes + other.outOfUseBytes,
                keptBytes + other.keptBytes);
    }

    /**
     * Returns the used share of the usable space, from 0 to 1. If nothing is usable, it is 1 with lost chunks and
     * otherwise 0.
     */
    public double share() {
        return usableBytes == 0 ? Long.signum(lostBytes) : (double) usedBytes / usableBytes;
    }

    /**
     * Returns whether the capacity of lost chunks, plus the free space on other chunks that accept no new data, exceeds
     * the used space.
     */
    public boolean isMostlyUnavailable() {
        return lostBytes + maintenanceBytes + outOfUseBytes > usedBytes;
    }

    /**
     * Returns the unusable raw capacity that no other field accounts for: each chunk's reserve, and free space that is
     * smaller than an extent or lacks matching space on other nodes.
     */
    public long reserveBytes() {
        return Math.max(0, rawBytes - usableBytes - lostBytes - maintenanceBytes - outOfUseBytes - keptBytes);
    }

    /**
     * Returns a summary such as {@code 198 of 205 GiB usable, 96.6 %; 320 GiB raw, of which 96 lost, 19 kept for a
     * rebuild}.
     */
    public String text() {
        return usable() + "; " + raw();
    }

    /** Returns the first part of {@link #text()}: the used and usable space. */
    public String usable() {
        final String usable = Figures.bytes(usableBytes);
        return usableBytes == 0
                ? "nothing usable"
                : Figures.bytes(usedBytes).replace(unit(usable), "") + " of " + usable + " usable, "
                        + Figures.percent(usedBytes, usableBytes);
    }

    /** Returns the second part of {@link #text()}: the breakdown of the raw capacity. */
    public String raw() {
        final Map<String, Long> parts = new LinkedHashMap<>();
        parts.put("lost", lostBytes);
        parts.put("in maintenance", maintenanceBytes);
        parts.put("out of use", outOfUseBytes);
        parts.put("kept for a rebuild", keptBytes);
        parts.put("in reserve or stranded", reserveBytes());
        parts.values().removeIf(bytes -> bytes == 0);
        final String raw = Figures.bytes(rawBytes);
        final String unit = unit(raw);
        final boolean isOneUnit = parts.values().stream().map(Figures::bytes).allMatch(size -> size.endsWith(unit));
        final String rest = parts.entrySet().stream()
                .map(part -> Figures.bytes(part.getValue()) + ' ' + part.getKey())
                .collect(Collectors.joining(", "));
        return raw + " raw" + (parts.isEmpty() ? "" : ", of which " + (isOneUnit ? rest.replace(unit, "") : rest));
    }

    /** Returns the unit of a formatted size, including the leading space. */
    private static String unit(final String size) {
        return size.substring(size.indexOf(' '));
    }

    /** Returns the fields for JSON output. */
    public Map<String, @Nullable Object> json() {
        final Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("usedBytes", usedBytes);
        json.put("usableBytes", usableBytes);
        json.put("rawBytes", rawBytes);
        json.put("lostBytes", lostBytes);
        json.put("maintenanceBytes", maintenanceBytes);
        json.put("outOfUseBytes", outOfUseBytes);
        json.put("keptBytes", keptBytes);
        json.put("reserveBytes", reserveBytes());
        return json;
    }
}
