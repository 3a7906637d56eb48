package io.stowage.tools.demo;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Tier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares the server's space accounting with the simulated chunks' actual usage. It must run on the extent managers'
 * thread, so that no extent table changes during a check. The server may then count more than the actual usage (grants
 * in flight), but never less.
 */
final class Oracle {
    private static final long PPM = 1_000_000;

    private final BlockingOperator operator;
    private final TruthByChunk truth;
    private final long headroomPpm;
    private final Set<String> overcommitted = new HashSet<>();
    private final Set<String> underCounted = new HashSet<>();
    private long checks;

    Oracle(final BlockingOperator operator, final TruthByChunk truth) {
        this.operator = operator;
        this.truth = truth;
        headroomPpm = operator.config().stream()
                .filter(row -> row.key() == ConfigKey.HEADROOM_NEW_PPM)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the server does not report its headroom"))
                .value();
    }

    /**
     * Records, for the demo's final report, each chunk tier on which the server has promised more than its space limit,
     * or counts less than the actual usage.
     */
    void check() {
        checks++;
        final List<SpaceRow> rows = operator.space();
        for (final SpaceRow row : rows) {
            final String name = row.chunk() + "/" + row.tier();
            final SimulatedChunk chunk = truth.chunk(row.chunk());
            final long capacity = chunk.capacityBytes(row.tier());
            // Read after the query: a measurement in between can only lower the minimum.
            final long leastBytes = chunk.truth(row.tier()).leastBytes();
            if (promised(row, leastBytes) > capacity - capacity * headroomPpm / PPM) {
                overcommitted.add(name);
            }
            if (row.allocated() < leastBytes) {
                underCounted.add(name);
            }
        }
    }

    /**
     * Returns a lower bound on the bytes promised on a chunk's tier: the actual usage, {@code leastBytes}, or all
     * stored and reserved thick space if that is more. The server's allocated bytes cannot be used, because they count
     * a new thin segment twice until a measurement is known to include it. They may therefore exceed the limit;
     * promised space must not.
     */
    private static long promised(final SpaceRow row, final long leastBytes) {
        return Math.max(leastBytes, row.thick() + row.thickPending() + row.thickRx());
    }

    /**
     * Describes the first mismatch between the server's accounting and the actual usage. Returns an empty string if all
     * categories match and no reservation is left.
     */
    String firstDifference() {
        int seen = 0;
        for (final SpaceRow row : operator.space()) {
            final SimulatedChunk chunk = truth.chunk(row.chunk());
            final TierTruth tier = chunk.truth(row.tier());
            final long pending = row.thickPending()
                    + row.thickRx()
                    + row.thinPending()
                    + row.thinRx()
                    + row.thinNewFresh()
                    + row.thinNewAging();
            if (chunk.capacityBytes(row.tier()) > 0) {
                seen++;
            }
            if (pending != 0
                    || row.thick() != tier.thickBytes()
                    || row.thinUsed() != tier.thinWrittenBytes()
                    || row.thinNominal() != tier.thinNominalBytes()) {
                return "chunk " + row.chunk() + ' ' + row.tier() + ": the server counts thick " + row.thick()
                        + ", thin used " + row.thinUsed() + ", thin nominal " + row.thinNominal() + ", pending "
                        + pending + "; the actual usage is thick " + tier.thickBytes() + ", thin used "
                        + tier.thinWrittenBytes() + ", thin nominal " + tier.thinNominalBytes() + ", pending 0";
            }
        }
        final long offered = truth.all().stream()
                .mapToLong(chunk -> chunk.offered(Tier.PERFORMANCE).isPresent() ? 2 : 1)
                .sum();
        return seen == offered ? "" : "the server shows " + seen + " tiers of chunks, and there are " + offered;
    }

    long overcommitted() {
        return overcommitted.size();
    }

    long underCounted() {
        return underCounted.size();
    }

    long checks() {
        return checks;
    }
}
