package io.stowage.bench.placement.peer;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterFiles;
import io.stowage.bench.placement.figure.Evenness;
import io.stowage.bench.placement.figure.Filling;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures how evenly CRUSH fills a cluster. Its rule either puts replicas on distinct racks or fails. New chunks'
 * share of writes is not measured, because CRUSH also moves old data to them.
 */
public final class CrushFilling {
    private static final int REPLICAS = 3;
    private static final double NOT_MEASURED = -1;
    private static final Pattern STORED = Pattern.compile("device (\\d+):\\s+stored : (\\d+)");

    private CrushFilling() {}

    /**
     * Maps enough objects to fill the fraction {@code share} of the capacity, and returns how evenly the chunks are
     * used.
     *
     * @param segmentsPerUnit the number of segments that fit in 1 TiB.
     */
    public static Filling run(
            final Crush crush, final ClusterFiles files, final double share, final int segmentsPerUnit) {
        final Cluster cluster = files.cluster();
        final double segmentBytes = (double) FleetShape.UNIT_BYTES / segmentsPerUnit;
        final int objects = (int) (cluster.totalBytes() * share / segmentBytes / REPLICAS);
        crush.compile(files);
        final Crush.Run run = crush.run(files, 0, objects, "--show-utilization");
        final double[] utilisations = new double[cluster.size()];
        for (final Matcher device = STORED.matcher(run.printed()); device.find(); ) {
            final int index = Integer.parseInt(device.group(1));
            final long segments = Long.parseLong(device.group(2));
            utilisations[index] =
                    segments * segmentBytes / cluster.chunks().get(index).capacityBytes();
        }
        final Evenness even = Evenness.of(utilisations);
        return new Filling(
                crush.name(),
                0,
                cluster.size(),
                null,
                objects,
                objects - run.whole(),
                even.mean(),
                even.max(),
                even.maxOverMean(),
                even.stddev(),
                even.min(),
                even.overfull(),
                0,
                NOT_MEASURED,
                null,
                0,
                null,
                null);
    }
}
