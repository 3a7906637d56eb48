package io.stowage.agent;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.probe.FileSystemReport;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** One {@link DiskMeter} for each file system, however many chunks lie there. Belongs to the agent's thread. */
final class DiskMeters implements AutoCloseable {
    private final Map<String, DiskMeter> meters = new HashMap<>();

    /** Tells of the disk of a chunk. */
    void tell(final ChunkMeasurement measurement, final ChunkSite site, final SiteMeter.Measured measured) {
        final FileSystemReport fileSystem = measured.fileSystem();
        final Path file = site.directory().resolve(ChunkIdentity.FILE);
        meters.values().removeIf(DiskMeter::hasEnded);
        meters.computeIfAbsent(SitePlanner.identity(fileSystem), absent -> new DiskMeter(fileSystem, file))
                .tell(measurement, file, measured.sharers());
    }

    /** The disk of a chunk is gone: the next one may get its device's number. */
    void forget(final FileSystemReport fileSystem) {
        final DiskMeter meter = meters.remove(SitePlanner.identity(fileSystem));
        if (meter != null) {
            meter.close();
        }
    }

    @Override
    public void close() {
        meters.values().forEach(DiskMeter::close);
    }
}
