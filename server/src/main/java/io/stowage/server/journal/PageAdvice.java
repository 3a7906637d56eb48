package io.stowage.server.journal;

import io.stowage.probe.MemoryPages;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import net.openhft.chronicle.bytes.BytesStore;

/**
 * Requests huge pages for the journal's mappings with {@code madvise}. That takes one page fault per 2 MiB rather than
 * 512, each of which costs microseconds in a virtual machine.
 *
 * <p>It is not used if every batch is flushed, because any write dirties a whole huge page, all of which is then
 * written to disk.
 */
final class PageAdvice {
    /** The huge page size on x86-64, and on ARM with 4 KiB base pages. */
    static final int LARGE_PAGE_LENGTH = 2 << 20;

    private static final int SMALL_PAGES_LENGTH = 512 << 10;

    /**
     * The Linux version from which each file system supports huge pages. Without support, the advice would load 512
     * small pages per fault.
     */
    private static final Map<String, Release> SINCE = Map.of("xfs", new Release(5, 18), "ext4", new Release(6, 16));

    private static final Pattern RELEASE = Pattern.compile("(\\d+)\\.(\\d+)");

    private final boolean hasLargePages;

    private PageAdvice(final boolean hasLargePages) {
        this.hasLargePages = hasLargePages;
    }

    /** Returns the {@code madvise} policy for a directory, which uses huge pages if its file system supports them. */
    static PageAdvice in(final Path directory) throws IOException {
        return new PageAdvice(hasLargePages(
                Files.getFileStore(directory).type(), System.getProperty("os.name"), System.getProperty("os.version")));
    }

    /** Returns whether a file system type supports huge pages on the given operating system and kernel release. */
    static boolean hasLargePages(final String fileSystem, final String system, final String release) {
        final Release since = SINCE.get(fileSystem);
        return since != null
                && system.equals("Linux")
                && RELEASE.matcher(release).results().limit(1).map(Release::of).anyMatch(since::isAtMost);
    }

    /**
     * Returns how many bytes to pre-fault per system call: one huge page, or few enough small pages to keep the call
     * short.
     */
    int pieceLength() {
        return hasLargePages ? LARGE_PAGE_LENGTH : SMALL_PAGES_LENGTH;
    }

    /**
     * Disables read-ahead for a mapped block, and requests huge pages if supported. It covers only the preallocated
     * part, because faulting in a huge page needs disk blocks for all of it. Failures are ignored.
     */
    void apply(final BytesStore<?, ?> block, final long preallocatedEnd) {
        final long end = Math.min(preallocatedEnd, block.realCapacity());
        if (end > block.start()) {
            // Otherwise each fault triggers read-ahead of unwritten data, megabytes on some devices.
            MemoryPages.adviseRandomAccess(pages(block, end));
        }
        final long largeEnd = end & -LARGE_PAGE_LENGTH;
        if (hasLargePages && largeEnd > block.start()) {
            MemoryPages.adviseHugePages(pages(block, largeEnd));
        }
    }

    @SuppressWarnings("restricted") // The range is that of the mapping, which the caller holds.
    private static MemorySegment pages(final BytesStore<?, ?> block, final long end) {
        return MemorySegment.ofAddress(block.addressForRead(block.start())).reinterpret(end - block.start());
    }

    private record Release(int major, int minor) {
        static Release of(final MatchResult numbers) {
            return new Release(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
        }

        boolean isAtMost(final Release other) {
            return major < other.major || (major == other.major && minor <= other.minor);
        }
    }
}
