package io.stowage.bench.placement.peer;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Child;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.placement.cluster.ClusterChunk;
import io.stowage.bench.placement.cluster.ClusterFiles;
import io.stowage.bench.placement.figure.Timing;
import io.stowage.codecs.wire.FileErrors;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Measures Ceph's CRUSH placement through {@code crushtool}. CRUSH uses static weights and ignores usage, so full
 * devices are marked out with {@code --weight N 0}.
 *
 * <p>The decision time is derived from the difference between runs with 2n and n objects, which cancels out startup,
 * map loading and printing.
 */
public final class Crush implements TimedPolicy {
    private static final String TOOL = "crushtool";
    private static final long SECONDS = 600;
    private static final int REPLICAS = 3;
    /**
     * The minimum number of objects to map in a timed run. With fewer, the difference between two runs is mostly noise.
     */
    private static final int FEWEST_OBJECTS = 10_000;

    /** No new batch starts after this time. With 90,000 devices marked out, one run takes over half a minute. */
    private static final long LONGEST_NS = 60_000_000_000L;

    private static final double MIN_NS = 1;
    private static final Pattern WHOLE = Pattern.compile("result size == " + REPLICAS + ":\\s+(\\d+)/(\\d+)");

    private static final Pattern TIME = Pattern.compile("(\\d+)m([\\d.]+)s");

    private final Path tool;

    private Crush(final Path tool) {
        this.tool = tool;
    }

    /** Returns the CRUSH placement policy, or null if {@code crushtool} is not on the PATH. */
    public static @Nullable Crush find() {
        for (final String directory : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            final Path tool = Path.of(directory, TOOL);
            if (Files.isExecutable(tool)) {
                return new Crush(tool);
            }
        }
        return null;
    }

    @Override
    public String name() {
        return "crush";
    }

    @Override
    public Timing time(final ClusterFiles files, final int fullPercent, final int decisions, final int batches) {
        compile(files);
        final int objects = Math.max(FEWEST_OBJECTS, 2 * decisions);
        final double[] allNs = new double[batches];
        final double[] allCpuNs = new double[batches];
        final long began = System.nanoTime();
        long failures = 0;
        int made = 0;
        while (made == 0 || (made < batches && System.nanoTime() - began < LONGEST_NS)) {
            final Run once = run(files, fullPercent, objects, "--show-statistics");
            final Run twice = run(files, fullPercent, 2 * objects, "--show-statistics");
            allNs[made] = Math.max(MIN_NS, (double) (twice.ns - once.ns) / objects);
            allCpuNs[made] = Math.max(MIN_NS, (double) (twice.cpuNs - once.cpuNs) / objects);
            failures += objects - once.whole();
            made++;
        }
        final double[] ns = Arrays.copyOf(allNs, made);
        final double[] cpuNs = Arrays.copyOf(allCpuNs, made);
        return new Timing(
                name(),
                null,
                false,
                files.cluster().size(),
                fullPercent,
                (long) objects * made,
                failures,
                Numbers.median(ns),
                Arrays.stream(ns).min().orElseThrow(),
                Numbers.median(cpuNs),
                Timing.NOT_MEASURED,
                Arrays.stream(ns).boxed().toList());
    }

    /** Compiles the cluster's CRUSH map source into a binary file with {@code crushtool}. */
    void compile(final ClusterFiles files) {
        Child.run(SECONDS, List.of(tool.toString(), "-c", files.crushMap().toString(), "-o", compiled(files)));
    }

    /**
     * Maps objects to devices with {@code crushtool}, and returns its output and run time.
     *
     * @param fullPercent the percentage of chunks that are full, and so get weight 0.
     * @param objects the number of objects.
     * @param show the {@code --show-...} option that selects the output.
     */
    Run run(final ClusterFiles files, final int fullPercent, final int objects, final String show) {
        final StringBuilder line = new StringBuilder("ulimit -s 65536 2>/dev/null\n")
                .append(tool)
                .append(" -i ")
                .append(compiled(files))
                .append(" --test --min-x 0 --max-x ")
                .append(objects - 1)
                .append(" --num-rep ")
                .append(REPLICAS)
                .append(" --rule 0 ")
                .append(show);
        for (final ClusterChunk chunk : files.cluster().chunks()) {
            if (chunk.isFull(fullPercent)) {
                line.append(" --weight ").append(chunk.index()).append(" 0");
            }
        }
        // Use a script, because the options for 90,000 devices exceed the usual command-line limit.
        final Path script = files.directory().resolve("crush.sh");
        try {
            Files.writeString(script, line.append(" || exit\ntimes\n"));
        } catch (final IOException e) {
            throw new BenchException("the file " + script + " cannot be written: " + FileErrors.describe(e, script), e);
        }
        final long start = System.nanoTime();
        final String printed = Child.run(SECONDS, List.of("/bin/sh", script.toString()));
        return new Run(printed, System.nanoTime() - start, cpuNs(printed));
    }

    /** Returns the tool's user and system time, parsed from the last line of the shell's {@code times} output. */
    private static long cpuNs(final String printed) {
        final String last = printed.strip();
        final Matcher times = TIME.matcher(last.substring(last.lastIndexOf('\n') + 1));
        double seconds = 0;
        while (times.find()) {
            seconds += Integer.parseInt(times.group(1)) * 60 + Double.parseDouble(times.group(2));
        }
        return (long) (seconds * 1e9);
    }

    record Run(String printed, long ns, long cpuNs) {
        /** Returns the number of objects that got all their replicas. */
        long whole() {
            final Matcher matcher = WHOLE.matcher(printed);
            return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
        }
    }

    private static String compiled(final ClusterFiles files) {
        return files.crushMap() + ".bin";
    }
}
