package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ThinSpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ThinLimit;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Optional;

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

    static List<ThinSpace> of(final BlockingQueries state) {
        return new CapacityQueries(state)
                .thinSpace().stream()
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
}
