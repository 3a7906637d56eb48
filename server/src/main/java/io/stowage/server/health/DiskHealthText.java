package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.DiskRow;
import io.stowage.codecs.Ailment;
import io.stowage.engine.state.DiskTable;
import io.stowage.probe.DiskHealthReport;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;

/** Describes the health of a chunk's disk, for {@code health}, {@code node show} and {@code chunk show}. */
public final class DiskHealthText {
    private static final int ALL_PERCENT = 100;
    private static final int KELVIN_AT_0_CELSIUS = 273;
    private static final MathContext TWO_DIGITS = new MathContext(2);

    private DiskHealthText() {}

    /**
     * Returns a description that starts like {@code nvme3n1 on gamma: spare 4 %, replace it}. For a healthy disk, it
     * lists the measurements.
     */
    public static String of(final DiskRow disk, final Fleet fleet) {
        final ChunkRow chunk = fleet.find(disk.chunk());
        final String name = disk.name().isEmpty() ? "the disk" : disk.name().replaceAll("\\p{Cc}", "?");
        final String head = name + " on " + fleet.nodeName(fleet.nodeOf(disk.chunk())) + ": ";
        if (disk.ailment() == Ailment.NONE) {
            return head + measurements(disk);
        }
        final long bytes = chunk == null ? 0 : chunk.capacityAllocated() + chunk.performanceAllocated();
        return head + faultText(disk) + "; " + (bytes == 0 ? "nothing" : Figures.bytes(bytes)) + " stored there; "
                + effect(disk);
    }

    /** Returns the advice for a degraded disk, including the command to run. */
    public static String advice(final DiskRow disk, final Fleet fleet) {
        final Concern chunk = Concern.of("chunk", disk.chunk(), fleet.chunkName(disk.chunk()));
        return Finding.of(DiskFindings.codeOf(disk.ailment()), "", List.of(chunk))
                .hint();
    }

    private static String faultText(final DiskRow disk) {
        return switch (disk.ailment()) {
            case FAILING ->
                disk.warnings() == 0 ? "it reported a failure or I/O errors" : failures(disk) + ", replace it";
            case SLOW ->
                disk.latencyMicros() == 0
                        ? "slow when it was last measured"
                        : (disk.latencyMicros() < 2 * disk.peersLatencyMicros() ? "recently slow, now" : "slow,")
                                + " a read takes " + time(disk.latencyMicros())
                                + (disk.peersLatencyMicros() == 0
                                        ? ""
                                        : " and " + time(disk.peersLatencyMicros()) + " on comparable disks");
            case LINK -> "the link has " + speed(disk.linkMegabits()) + " of " + speed(disk.linkBestMegabits());
            case MEDIA_ERRORS ->
                disk.mediaErrors() == 0
                        ? "errors within the last day"
                        : "new media errors, " + Figures.count(disk.mediaErrors()) + " in all";
            case TEMPERATURE -> "temperature out of range" + (disk.kelvin() == 0 ? "" : ", " + celsius(disk));
            case WORN -> "worn out, " + disk.wearPercent() + " % of its endurance used";
            default -> "degraded";
        };
    }

    private static String failures(final DiskRow disk) {
        final List<String> words = new ArrayList<>();
        final int bits = disk.warnings() & 0xFF;
        add(words, (bits & DiskTable.IO_ERRORS) != 0, "I/O errors");
        add(words, (bits & DiskHealthReport.SPARE_LOW) != 0, "spare " + disk.sparePercent() + " %");
        add(words, (bits & DiskHealthReport.RELIABILITY_DEGRADED) != 0, "SMART predicts failure");
        add(words, (bits & DiskHealthReport.READ_ONLY) != 0, "read-only");
        add(words, (bits & DiskHealthReport.BACKUP_FAILED) != 0, "its power-loss protection has failed");
        add(words, (bits & DiskHealthReport.PERSISTENT_MEMORY_READ_ONLY) != 0, "persistent memory read-only");
        add(
                words,
                (disk.extendedWarnings() & DiskHealthReport.INDETERMINATE_PERSONALITY) != 0,
                "indeterminate personality state");
        return words.isEmpty() ? "critical warning " + (bits | disk.extendedWarnings()) : String.join(", ", words);
    }

    private static String effect(final DiskRow disk) {
        if (disk.score() == DiskTable.FULL_SCORE) {
            return "its score is not lowered, because DISK_HEALTH_SHARE_PPM allows no more lowered scores";
        }
        return "score " + disk.score()
                + (disk.score() == 0 ? ", balance moves off what fits elsewhere" : ", it gets less new data");
    }

    private static String measurements(final DiskRow disk) {
        final List<String> words = new ArrayList<>();
        add(words, disk.latencyMicros() > 0, "a read takes " + time(disk.latencyMicros()));
        add(words, disk.sparePercent() < ALL_PERCENT, "spare " + disk.sparePercent() + " %");
        add(words, disk.wearPercent() > 0, "wear " + disk.wearPercent() + " %");
        add(words, disk.mediaErrors() > 0, Figures.count(disk.mediaErrors(), "media error"));
        add(words, disk.kelvin() > 0, celsius(disk));
        add(words, disk.linkMegabits() > 0, "link " + speed(disk.linkMegabits()));
        add(
                words,
                disk.withheldBytes() > 0,
                Figures.bytes(disk.withheldBytes())
                        + " of its offer are not counted, because other chunks offer the same file system");
        return words.isEmpty() ? "nothing is measured" : String.join(", ", words);
    }

    private static void add(final List<String> words, final boolean holds, final String word) {
        if (holds) {
            words.add(word);
        }
    }

    private static String celsius(final DiskRow disk) {
        return (disk.kelvin() - KELVIN_AT_0_CELSIUS) + " C";
    }

    private static String time(final long micros) {
        return BigDecimal.valueOf(micros, 3)
                        .round(TWO_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString() + " ms";
    }

    private static String speed(final long megabits) {
        return BigDecimal.valueOf(megabits, 3).stripTrailingZeros().toPlainString() + " Gb/s";
    }
}
