package io.stowage.system.growth;

import io.stowage.faults.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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

    private final long pid;
    private final Path proc;
    private final Survivors<String> oldMappings = new Survivors<>();
    private final Survivors<String> oldDescriptors = new Survivors<>();
    private final Survivors<String> oldThreads = new Survivors<>();
    private final Survivors<File> oldFiles = new Survivors<>();

    ProcessUsage(final long pid) {
        this.pid = pid;
        proc = Path.of("/proc", String.valueOf(pid));
    }

    /** @param ownFiles the files of the process. Those of its Aeron directory are added. */
    Map<Resource, Long> measure(final List<File> ownFiles, final long nowNs) throws IOException {
        final String report = jcmd("GC.class_histogram", "System.trim_native_heap", "GC.heap_info");
        final List<String> smaps = Files.readAllLines(proc.resolve("smaps"));
        final List<MatchResult> mappings = smaps.stream()
                .map(MAPPING::matcher)
                .filter(mapping -> mapping.matches() && mapping.group(2).startsWith("/"))
                .map(Matcher::toMatchResult)
                .toList();
        final List<File> allFiles = new ArrayList<>(ownFiles);
        mappings.stream()
                .map(mapping -> new File(mapping.group(2)))
                .filter(file -> file.getName().equals("cnc.dat"))
                .distinct()
                .forEach(file -> allFiles.addAll(WatchedProcess.filesBelow(Path.of(file.getParent()))));
        final List<File> files = oldFiles.among(allFiles, nowNs);
        final List<String> mapped = mappings.stream().map(MatchResult::group).toList();

        final Map<Resource, Long> usage = new EnumMap<>(Resource.class);
        usage.put(Resource.HEAP_KIB, liveBytes(report) >> 10);
        usage.put(Resource.NATIVE_KIB, nativeKib(smaps, report));
        usage.put(Resource.MAPPED_FILES, (long) oldMappings.among(mapped, nowNs).size());
        usage.put(Resource.DESCRIPTORS, (long)
                oldDescriptors.among(descriptors(), nowNs).size());
        usage.put(Resource.THREADS, (long)
                oldThreads.among(entries("task"), nowNs).size());
        usage.put(Resource.FILES, (long) files.size());
        usage.put(Resource.FILES_KIB, files.stream().mapToLong(File::length).sum() >> 10);
        return usage;
    }

    /** Numbers are reused, so each descriptor is named with its target. */
    private List<String> descriptors() throws IOException {
        final List<String> descriptors = new ArrayList<>();
        for (final String number : entries("fd")) {
            try {
                descriptors.add(
                        number + ' ' + Files.readSymbolicLink(proc.resolve("fd").resolve(number)));
            } catch (final NoSuchFileException closed) {
                // It is not a leak.
            }
        }
        return descriptors;
    }

    private String jcmd(final String... commands) throws IOException {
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

    private List<String> entries(final String directory) {
        return List.of(Objects.requireNonNull(proc.resolve(directory).toFile().list(), proc::toString));
    }
}
