package io.stowage.probe;

/**
 * The machine's memory.
 *
 * @param totalBytes the memory that the kernel manages
 * @param availableBytes the memory available to new programs without swapping
 * @param swapTotalBytes the total swap space
 * @param hugePageBytes the size of one reserved huge page
 * @param hugePageCount the number of reserved huge pages
 * @param transparentHugePages the active mode: always, madvise or never
 */
public record MemoryReport(
        Reading<Long> totalBytes,
        Reading<Long> availableBytes,
        Reading<Long> swapTotalBytes,
        Reading<Long> hugePageBytes,
        Reading<Long> hugePageCount,
        Reading<String> transparentHugePages) {}
