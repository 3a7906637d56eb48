package io.stowage.tools.chunk;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.DiskRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.codecs.Ailment;
import io.stowage.common.text.Json;
import io.stowage.server.health.DiskHealthText;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** The disk health section at the end of a command's output. Chunks that report no disk health are omitted. */
public record DiskLines(List<DiskRow> disks, Fleet fleet) {
    public static DiskLines of(final BlockingQueries operator, final Fleet fleet, final IntPredicate isShown) {
        return new DiskLines(
                new FleetQueries(operator)
                        .disks(false).stream()
                                .filter(disk -> isShown.test(disk.chunk()))
                                .toList(),
                fleet);
    }

    /** Returns the section, starting with a blank line, or an empty string if no disk health was reported. */
    public String text() {
        return disks.isEmpty() ? "" : disks.stream().map(this::text).collect(Collectors.joining("\n", "\n\n", ""));
    }

    private String text(final DiskRow disk) {
        return "chunk " + disk.chunk() + ", " + DiskHealthText.of(disk, fleet)
                + (disk.ailment() == Ailment.NONE ? "" : "\n  do: " + DiskHealthText.advice(disk, fleet));
    }

    public List<Json.Fields> json() {
        return disks.stream()
                .map(disk -> Json.with("chunk", disk.chunk())
                        .with("name", disk.name())
                        .with("score", disk.score())
                        .with("deservedScore", disk.deservedScore())
                        .with("ailment", disk.ailment())
                        .with("latencyMicros", disk.latencyMicros())
                        .with("peersLatencyMicros", disk.peersLatencyMicros())
                        .with("warnings", disk.warnings() & 0xFF)
                        .with("extendedWarnings", disk.extendedWarnings())
                        .with("sparePercent", disk.sparePercent())
                        .with("wearPercent", disk.wearPercent())
                        .with("mediaErrors", disk.mediaErrors())
                        .with("kelvin", disk.kelvin())
                        .with("linkMegabits", disk.linkMegabits())
                        .with("linkBestMegabits", disk.linkBestMegabits())
                        .with("withheldBytes", disk.withheldBytes())
                        .with("text", DiskHealthText.of(disk, fleet)))
                .toList();
    }
}
