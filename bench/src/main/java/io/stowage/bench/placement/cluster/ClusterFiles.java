package io.stowage.bench.placement.cluster;

import io.stowage.bench.harness.BenchException;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A generated cluster, with the paths of its tab-separated table and its CRUSH map source. */
public record ClusterFiles(Cluster cluster, Path table, Path crushMap, Path directory) {
    /** Generates a cluster and writes both files, creating the directory if needed. */
    public static ClusterFiles write(final int chunks, final long seed, final Path directory) {
        final Cluster cluster = Cluster.generate(chunks, seed);
        final Path table = directory.resolve("cluster-" + chunks + ".tsv");
        final Path crushMap = directory.resolve("cluster-" + chunks + ".crush.txt");
        try {
            Files.createDirectories(directory);
        } catch (final IOException e) {
            throw new BenchException(
                    "the directory " + directory + " cannot be created: " + FileErrors.describe(e, directory), e);
        }
        ClusterFile.write(cluster, table);
        CrushMap.write(cluster, crushMap);
        return new ClusterFiles(cluster, table, crushMap, directory);
    }
}
