package io.stowage.system.growth;

import io.stowage.faults.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures a running JVM with the serial collector from outside, through {@code jcmd} and {@code /proc}. */
final class ProcessUsage {
    private static final String JCMD =
            Path.of(Subprocess.JAVA).resolveSibling("jcmd").toString();
    private static final Pattern HEAP_RANGE = Pattern.compile("\\[0x(\\p{XDigit}+), \\w+, 0x(\\p{XDigit}+)\\)");
    private static final Pattern MAPPING = Pattern.compile("(\\p{XDigit}+)-\\p{XDigit}+ \\S+ \\S+ \\S+ \\S+ *(.*)");

    private ProcessUsage() {}

    /** @param ownFiles the files of the process. Those of its Aeron directory are added. */
    static Map<Resource, Long> measure(final long pid, final List<File> ownFiles) throws IOException {
        final Path proc = Path.of("/proc", String.valueOf(pid));
        final String report = jcmd(pid, "GC.class_histogram", "System.trim_native_heap", "GC.heap_info");
        final List<String> smaps = Files.readAllLines(proc.resolve("smaps"));
        final List<Path> mapped = smaps.stream()
                .map(MAPPING::matcher)
                .filter(mapping -> mapping.matches() && mapping.group(2).startsWith("/"))
                .map(mapping -> Path.of(mapping.group(2)))
                .toList();
        final List<File> files = new ArrayList<>(ownFiles);
        mapped.stream()
                .filter(path -> path.endsWith("cnc.dat"))
                .distinct()
                .forEach(path -> files.addAll(WatchedProcess.filesBelow(Objects.requireNonNull(path.getParent()))));

        final Map<Resource, Long> usage = new EnumMap<>(Resource.class);
        usage.put(Resource.HEAP_KIB, liveBytes(report) >> 10);
        usage.put(Resource.NATIVE_KIB, nativeKib(smaps, report));
        usage.put(Resource.MAPPED_FILES, (long) mapped.size());
        usage.put(Resource.DESCRIPTORS, entries(proc.resolve("fd")));
        usage.put(Resource.THREADS, entries(proc.resolve("task")));
        usage.put(Resource.FILES, (long) files.size());
        usage.put(Resource.FILES_KIB, files.stream().mapToLong(File::length).sum() >> 10);
        return usage;
    }

    private static String jcmd(final long pid, final String... commands) throws IOException {
        return Subprocess.of(JCMD, "-J-XX:TieredStopAtLevel=1", String.valueOf(pid), String.join("\n", commands))
                .runChecked();
    }

    /** The collector leaves some dead space uncompacted, which the histogram lists as fillers. */
    private static long liveBytes(final String report) {
        final long total = numbers(report, "Total +\\d+ +(\\d+)").findFirst().orElseThrow();
        return total
                - numbers(report, "(\\d+) +\\S*jdk\\.internal\\.vm\\.Filler").reduce(0L, Long::sum);
    }

    private static Stream<Long> numbers(final String text, final String expression) {
        return Pattern.compile(expression).matcher(text).results().map(match -> Long.valueOf(match.group(1)));
    }

    private static long nativeKib(final List<String> smaps, final String report) {
        final List<MatchResult> ranges = HEAP_RANGE.matcher(report).results().toList();
        final long heapStart = Long.parseUnsignedLong(ranges.getFirst().group(1), 16);
        final long heapEnd = Long.parseUnsignedLong(ranges.getLast().group(2), 16);
        long kib = 0;
        long start = 0;
        for (final String line : smaps) {
            final Matcher mapping = MAPPING.matcher(line);
            if (mapping.matches()) {
                start = Long.parseUnsignedLong(mapping.group(1), 16);
            } else if (line.matches("(Anonymous|Swap):.*") && (start < heapStart || start >= heapEnd)) {
                kib += Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        return kib;
    }

    private static long entries(final Path directory) {
        return Objects.requireNonNull(directory.toFile().list(), directory::toString).length;
    }
}
