package io.stowage.probe;

/** How a latency probe read its file. */
public sealed interface ReadMode {
    /**
     * Direct I/O, which bypasses the page cache and so measures the device.
     *
     * @param memoryAlignmentBytes the required alignment of buffers
     * @param offsetAlignmentBytes the required alignment of offsets and lengths
     * @param assumed whether both are defaults, because the kernel reported none
     */
    record Direct(int memoryAlignmentBytes, int offsetAlignmentBytes, boolean assumed) implements ReadMode {}

    /**
     * I/O through the page cache, which mostly measures memory and not the device.
     *
     * @param reason why direct I/O was unavailable
     */
    record Buffered(String reason) implements ReadMode {}
}
