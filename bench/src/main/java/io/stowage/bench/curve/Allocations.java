package io.stowage.bench.curve;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Child;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bytes that each live thread of another JVM has allocated. They come from a thread dump, which needs no option or agent in
 * that JVM, and works with every collector. The JVM rounds each count down by less than 1 %.
 */
record Allocations(Map<Long, Long> bytesByThread) {
    private static final long JCMD_SECONDS = 60;
    private static final String UNITS = "BKMG";
    private static final Pattern THREAD =
            Pattern.compile("^\".*\" #(\\d+) .* allocated=(\\d+)([" + UNITS + "]) ", Pattern.MULTILINE);

    /** Pauses the JVM briefly, so it must not be called while latencies are measured. */
    static Allocations of(final long pid) {
        final Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        return parse(Child.run(JCMD_SECONDS, List.of(jcmd.toString(), Long.toString(pid), "Thread.print", "-e")));
    }

    static Allocations parse(final String threadDump) {
        final Map<Long, Long> bytes = new HashMap<>();
        for (final Matcher thread = THREAD.matcher(threadDump); thread.find(); ) {
            bytes.put(
                    Long.parseLong(thread.group(1)),
                    Long.parseLong(thread.group(2)) << (10 * UNITS.indexOf(thread.group(3))));
        }
        if (bytes.isEmpty()) {
            throw new BenchException("a member's thread dump does not show what its threads have allocated");
        }
        return new Allocations(bytes);
    }

    /** Returns what the threads that are alive now have allocated since an earlier reading. */
    long bytesSince(final Allocations earlier) {
        return bytesByThread.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.bytesByThread.getOrDefault(thread.getKey(), 0L))
                .sum();
    }
}
