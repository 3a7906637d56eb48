package io.stowage.bench.recover;

import java.util.List;
import java.util.function.DoubleSupplier;

/** Finds the highest rate of any node, in either direction, over a sliding period. It counts the bytes that moved. */
final class LinkMeter {
    private final List<DoubleSupplier> links;

    /** A ring with each link's total after each of the last seconds. It starts with zeros, as nothing moved before. */
    private final double[][] totals;

    private int seconds;
    private double peakBytes;

    LinkMeter(final List<DoubleSupplier> links, final int periodSeconds) {
        this.links = links;
        totals = new double[periodSeconds][links.size()];
    }

    void onSecond() {
        final double[] periodAgo = totals[seconds++ % totals.length];
        for (int i = 0; i < periodAgo.length; i++) {
            final double total = links.get(i).getAsDouble();
            peakBytes = Math.max(peakBytes, total - periodAgo[i]);
            periodAgo[i] = total;
        }
    }

    double peakBytesPerSecond() {
        return peakBytes / totals.length;
    }
}
