package io.stowage.agent;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.probe.FileSystemReport;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Keeps one {@link DiskMeter} for each file system, shared by all chunks on it. Confined to the agent's thread. */
final class DiskMeters implements AutoCloseable {
    private final Map<String, DiskMeter> meters = new HashMap<>();

    /** Adds the health of a chunk's disk to a keepalive's measurement, starting a meter if necessary. */
    void addTo(final ChunkMeasurement measurement, final ChunkSite site, final SiteMeter.Measured measured) {
        final FileSystemReport fileSystem = measured.fileSystem();
        final Path file = site.directory().resolve(ChunkIdentity.FILE);
        meters.values().removeIf(DiskMeter::hasEnded);
        meters.computeIfAbsent(SitePlanner.identity(fileSystem), absent -> new DiskMeter(fileSystem, file))
                .addTo(measurement, file, measured.sharers());
    }

    /** Discards the meter of a disk that is gone, because the next disk may reuse its device number. */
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
