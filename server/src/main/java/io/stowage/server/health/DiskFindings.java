package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.DiskRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Ailment;
import java.util.Comparator;
import java.util.List;

/**
 * Creates the findings for chunks with a degraded disk or link, worst first. Chunks that are already being removed are
 * omitted.
 */
final class DiskFindings {
    private DiskFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        add(findings, seen, HealthCode.DISK_FAILING, " on a failing disk");
        add(findings, seen, HealthCode.DISK_SLOW, " on a slow disk");
        add(findings, seen, HealthCode.DISK_DOUBTFUL, " on a suspect disk");
        add(findings, seen, HealthCode.LINK_SLOW, " with a degraded link");
    }

    static HealthCode codeOf(final Ailment ailment) {
        return switch (ailment) {
            case FAILING -> HealthCode.DISK_FAILING;
            case SLOW -> HealthCode.DISK_SLOW;
            case LINK -> HealthCode.LINK_SLOW;
            default -> HealthCode.DISK_DOUBTFUL;
        };
    }

    private static void add(
            final List<Finding> findings, final Observation seen, final HealthCode code, final String where) {
        final Fleet fleet = seen.fleet();
        final List<Concern> chunks = seen.degradedDisks().stream()
                .filter(disk -> codeOf(disk.ailment()) == code && isInUse(fleet, disk))
                .sorted(Comparator.comparingInt(DiskRow::deservedScore))
                .map(disk -> new Concern(
                        "chunk", disk.chunk(), fleet.chunkName(disk.chunk()), DiskHealthText.of(disk, fleet)))
                .toList();
        if (!chunks.isEmpty()) {
            findings.add(Finding.of(code, Figures.count(chunks.size(), "chunk") + where, chunks));
        }
    }

    private static boolean isInUse(final Fleet fleet, final DiskRow disk) {
        final ChunkRow chunk = fleet.find(disk.chunk());
        return chunk != null && chunk.adminState() == AdminState.IN_USE;
    }
}
