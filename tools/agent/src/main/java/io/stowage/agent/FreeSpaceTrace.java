package io.stowage.agent;

import io.stowage.probe.FileSystemKind;
import io.stowage.probe.FileSystemReport;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The recent free space of a file system. Where the kernel does not say what a file system is made of, as for NFS, equal
 * free space is the only evidence that two are one. Immutable.
 */
final class FreeSpaceTrace {
    /** Two chunks measure at different moments, so ranges of this many measurements are compared. */
    private static final int LENGTH = 8;

    /** After so many differing measurements in a row, a later match is a coincidence, as of two disks that balance keeps equal. */
    static final int PROOF_COUNT = 30;

    private static final long MAX_TOLERANCE_BYTES = 16L << 20;
    private static final int TOLERANCE_DIVISOR = 256;

    /** The server in {@code server:/export} or {@code //server/share}. */
    private static final Pattern SERVER = Pattern.compile("//([^/]+)/.*|([^/]+):/.*");

    private final String key;
    private final String server;
    private final boolean isOpaque;
    private final long[] samples;
    private final long lowestBytes;
    private final long highestBytes;
    private final long sampleCount;
    private final Map<String, Difference> differences;

    /** For how many of another file system's measurements it has differed from this one, and which was the last. */
    private record Difference(int count, long sampleCount) {}

    private FreeSpaceTrace(
            final String key,
            final String server,
            final boolean isOpaque,
            final long[] samples,
            final long sampleCount,
            final Map<String, Difference> differences) {
        this.key = key;
        this.server = server;
        this.isOpaque = isOpaque;
        this.samples = samples;
        this.sampleCount = sampleCount;
        this.differences = differences;
        lowestBytes = Arrays.stream(samples).min().orElseThrow();
        highestBytes = Arrays.stream(samples).max().orElseThrow();
    }

    /** Begins a trace with a first measurement. */
    static FreeSpaceTrace of(final DirectoryCheck.Disk disk) {
        return new FreeSpaceTrace(
                disk.limits().getFirst().key(),
                serverOf(disk.mount()),
                isOpaque(disk),
                new long[] {disk.space().availableBytes()},
                1,
                Map.of());
    }

    /** Returns whether a file system has no device of its own, and nothing is known of what lies below it. */
    private static boolean isOpaque(final DirectoryCheck.Disk disk) {
        final FileSystemKind kind = disk.mount().kind();
        return (kind == FileSystemKind.REMOTE || kind == FileSystemKind.LAYERED)
                && disk.limits().size() == 1;
    }

    private static String serverOf(final FileSystemReport mount) {
        final Matcher source = SERVER.matcher(mount.device());
        if (mount.kind() != FileSystemKind.REMOTE || !source.matches()) {
            return "";
        }
        return source.group(1) != null ? source.group(1) : source.group(2);
    }

    /** Returns this trace with another measurement, compared with the traces of the other file systems. */
    FreeSpaceTrace with(final DirectoryCheck.Disk disk, final Iterable<FreeSpaceTrace> others) {
        final long[] recent = new long[Math.min(samples.length + 1, LENGTH)];
        recent[0] = disk.space().availableBytes();
        System.arraycopy(samples, 0, recent, 1, recent.length - 1);
        final Map<String, Difference> next = new HashMap<>();
        for (final FreeSpaceTrace other : others) {
            if (isComparable(other)) {
                next.put(other.key, differenceFrom(other));
            }
        }
        return new FreeSpaceTrace(
                disk.limits().getFirst().key(), server, isOpaque(disk), recent, sampleCount + 1, next);
    }

    private Difference differenceFrom(final FreeSpaceTrace other) {
        final Difference before = differences.getOrDefault(other.key, new Difference(0, 0));
        // The last figure of a hung file system proves nothing.
        if (before.count() >= PROOF_COUNT || before.sampleCount() == other.sampleCount) {
            return before;
        }
        return new Difference(overlaps(other) ? 0 : before.count() + 1, other.sampleCount);
    }

    /** Returns whether two file systems seem to be one. */
    boolean matches(final FreeSpaceTrace other) {
        return isComparable(other) && overlaps(other) && !isProvenSeparate(other) && !other.isProvenSeparate(this);
    }

    /** Equal local disks, and equal servers, have equal free space without sharing any. */
    private boolean isComparable(final FreeSpaceTrace other) {
        return (isOpaque || other.isOpaque) && !key.equals(other.key) && server.equalsIgnoreCase(other.server);
    }

    private boolean overlaps(final FreeSpaceTrace other) {
        final long gapBytes = Math.max(lowestBytes - other.highestBytes, other.lowestBytes - highestBytes);
        return gapBytes <= Math.min(MAX_TOLERANCE_BYTES, Math.min(lowestBytes, other.lowestBytes) / TOLERANCE_DIVISOR);
    }

    private boolean isProvenSeparate(final FreeSpaceTrace other) {
        final Difference difference = differences.get(other.key);
        return difference != null && difference.count() >= PROOF_COUNT;
    }

    String key() {
        return key;
    }

    boolean isOpaque() {
        return isOpaque;
    }
}
