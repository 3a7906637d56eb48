package io.stowage.system.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Samples the resources of one process, which must not be restarted meanwhile, and reports those that leak. */
public final class WatchedProcess {
    /** With fewer, a period's floor could be a peak. */
    private static final int MIN_SAMPLES = 3 * Growth.PERIODS;

    private final String name;
    private final ServerProcess process;
    private final Supplier<List<File>> files;
    private final ProcessUsage usage;
    private final long firstSampleNs;
    private final List<Map<Resource, Long>> samples = new ArrayList<>();

    /** @param files lists the files whose number and size must not grow. */
    public WatchedProcess(final String name, final ServerProcess process, final Supplier<List<File>> files)
            throws IOException {
        this.name = name;
        this.process = process;
        this.files = files;
        usage = new ProcessUsage(process.pid());
        firstSampleNs = System.nanoTime();
        usage.measure(files.get(), firstSampleNs);
    }

    /** Lists the files of a tree. Unlike {@code Files.walk}, it tolerates their deletion meanwhile. */
    public static List<File> filesBelow(final Path path) {
        final File[] entries = path.toFile().listFiles();
        return entries == null
                ? List.of(path.toFile())
                : Stream.of(entries)
                        .flatMap(entry -> entry.isDirectory()
                                ? Stream.concat(Stream.of(entry), filesBelow(entry.toPath()).stream())
                                : Stream.of(entry))
                        .toList();
    }

    public void sample() throws IOException {
        assertThat(process.isAlive())
                .as(() -> name + " has ended:\n" + String.join("\n", process.outputSoFar()))
                .isTrue();
        final long nowNs = System.nanoTime();
        final Map<Resource, Long> sample = usage.measure(files.get(), nowNs);
        // Until then, nothing is old enough to count.
        if (nowNs - firstSampleNs >= Survivors.MIN_AGE.toNanos()) {
            samples.add(sample);
            System.out.println("  " + name + ": " + sample);
        }
    }

    public boolean hasEnoughSamples() {
        return samples.size() >= MIN_SAMPLES;
    }

    /** Prints the trend of each resource, and returns those that have grown steadily. */
    public List<String> leaks() {
        assertThat(samples).hasSizeGreaterThanOrEqualTo(MIN_SAMPLES);
        final List<String> leaks = new ArrayList<>();
        for (final Resource resource : Resource.values()) {
            final Growth growth = Growth.of(
                    samples.stream().map(sample -> sample.get(resource)).toList());
            final String trend = name + ", " + resource + ": " + growth.floors();
            System.out.println(trend);
            if (growth.isSteady(resource.allowance)) {
                leaks.add(trend);
            }
        }
        return leaks;
    }
}
