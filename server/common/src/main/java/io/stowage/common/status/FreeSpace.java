package io.stowage.common.status;

import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.UsableRoomRow;
import io.stowage.common.text.Text;
import io.stowage.server.health.Observation;
import io.stowage.server.health.PoolLayouts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The free space of one tier of a pool as user data, like Ceph's MAX AVAIL: the whole thick extents that the engine
 * would grant, rounded down.
 *
 * @param amount as in {@code 23 GiB}.
 * @param redundancy as in {@code at 3 replicas, or 34.5 GiB at 2}; or, if there is no amount, the reason.
 */
public record FreeSpace(String amount, String redundancy) {
    static final FreeSpace NONE = new FreeSpace("none", "");

    static FreeSpace of(final HeadroomRow row, final Observation observation) {
        if (observation.isLicenceExpired()) {
            return new FreeSpace("none", "until the licence is renewed");
        }
        if (!observation.emsThatOweReports().isEmpty()) {
            return new FreeSpace("not known", "until all extent managers have reported");
        }
        return of(
                row,
                observation.usable(),
                observation.layouts(row),
                observation.extent().bytes());
    }

    private static FreeSpace of(
            final HeadroomRow row,
            final List<UsableRoomRow> usable,
            final PoolLayouts layouts,
            final long extentBytes) {
        return usable.stream()
                .filter(fit -> fit.pool() == row.pool() && fit.tier() == row.tier())
                .findFirst()
                .map(fit -> new FreeSpace(
                        roundedDown(fit.extentsOfThree() * extentBytes),
                        "at 3 replicas, or " + roundedDown(fit.extentsOfTwo() * extentBytes) + " at 2"
                                + others(layouts)))
                .orElse(new FreeSpace("not known", "as user data: the server is too old"));
    }

    /** Describes the raw free space that will be available once an expired licence is renewed. */
    static String afterRenewal(final HeadroomRow row) {
        return "the licence has expired; after its renewal, new data may take " + Text.bytes(row.newBytes()) + " raw";
    }

    private static String others(final PoolLayouts layouts) {
        return layouts.layouts().stream()
                .filter(layout -> !PoolLayouts.isCommon(layout))
                .map(layout -> ", or " + roundedDown(layout.newBytes() / layout.width() * layout.needed()) + " at "
                        + PoolLayouts.name(layout))
                .collect(Collectors.joining());
    }

    /**
     * Formats a size, rounded down to one decimal of its binary unit (as in 34.5 GiB), or to a whole number if that is
     * 100 or more.
     */
    static String roundedDown(final long bytes) {
        final long unit = 1L << ((63 - Long.numberOfLeadingZeros(bytes | 1)) / 10 * 10);
        final long whole = bytes / unit;
        final double tenths = whole >= 100 ? 0 : Math.floor(10.0 * (bytes % unit) / unit);
        return Text.bytes(whole * unit + (long) (tenths * unit / 10));
    }

    String text() {
        return amount + ' ' + redundancy;
    }
}
