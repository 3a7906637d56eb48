package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.HeadroomRow;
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
 * How full a pool or a cluster is, counted against what can be used: at 100 % new data is refused. The one place for that figure.
 *
 * @param usedBytes        allocated on chunks that are not lost.
 * @param usableBytes      that, and what new data may still take.
 * @param rawBytes         capacity of all chunks.
 * @param lostBytes        capacity of lost chunks.
 * @param maintenanceBytes free on nodes in maintenance.
 * @param outOfUseBytes    free on other chunks that take nothing new.
 * @param keptBytes        that new data leaves for a rebuild.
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

    /** Of a tier of a pool; the fleet need only have the chunks that take nothing new. */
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
        // The row and the chunks are read one after the other.
        used = Math.max(0, used);
        return new Fill(used, used + row.newBytes(), row.capacityBytes(), lost, maintenance, outOfUse, row.keptBytes());
    }

    /** Of some tiers of some pools together. */
    public static Fill of(final List<HeadroomRow> rows, final Fleet fleet, final Predicate<HeadroomRow> which) {
        return rows.stream().filter(which).map(row -> of(row, fleet)).reduce(NONE, Fill::plus);
    }

    /** Whether its state lets it, however full it is. */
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

    /** From 0 to 1. Where nothing is usable because of a loss, that is full. */
    public double share() {
        return usableBytes == 0 ? Long.signum(lostBytes) : (double) usedBytes / usableBytes;
    }

    /** Whether more room is lost or out of use than all data takes. */
    public boolean isMostlyAway() {
        return lostBytes + maintenanceBytes + outOfUseBytes > usedBytes;
    }

    /** The rest of the raw capacity: the reserve of each chunk, and free room that has no partners on other nodes or is less than an extent. */
    public long reserveBytes() {
        return Math.max(0, rawBytes - usableBytes - lostBytes - maintenanceBytes - outOfUseBytes - keptBytes);
    }

    /** As in {@code 198 of 205 GiB usable, 96.6 %; 320 GiB raw, of which 96 lost, 19 kept for a rebuild}. */
    public String text() {
        return usable() + "; " + raw();
    }

    /** The first half of {@link #text()}. */
    public String usable() {
        final String usable = Figures.bytes(usableBytes);
        return usableBytes == 0
                ? "nothing usable"
                : Figures.bytes(usedBytes).replace(unit(usable), "") + " of " + usable + " usable, "
                        + Figures.percent(usedBytes, usableBytes);
    }

    /** The second half of {@link #text()}. */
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

    /** With the blank before it. */
    private static String unit(final String size) {
        return size.substring(size.indexOf(' '));
    }

    /** For programs. */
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
