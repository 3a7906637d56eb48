package io.stowage.client.blocking;

import io.stowage.codecs.Ailment;
import io.stowage.codecs.DisksReplyDecoder;

/**
 * What a chunk tells of its disk and link, and its health score. Figures that were not told are 0.
 *
 * @param chunk              id.
 * @param name               of the disk, as in {@code nvme3n1}; may be empty.
 * @param score              in force, 0 to 100: the share of its capacity by which it is weighed. At 0 its data is moved away.
 * @param deservedScore      what it would have if {@code DISK_HEALTH_SHARE_PPM} allowed.
 * @param ailment            why that is below 100.
 * @param latencyMicros      of a small read; it follows only changes of more than a third.
 * @param peersLatencyMicros of its like; 0: they are too few.
 * @param warnings           bits of NVMe's critical warning.
 * @param sparePercent       that is left; 100 where it was not told.
 * @param wearPercent        of its rated endurance.
 * @param mediaErrors        in its life.
 * @param kelvin             its temperature.
 * @param linkMegabits       a second, of its node's link.
 * @param linkBestMegabits   a second, the most that this has had.
 */
public record DiskRow(
        int chunk,
        String name,
        int score,
        int deservedScore,
        Ailment ailment,
        long latencyMicros,
        long peersLatencyMicros,
        int warnings,
        int sparePercent,
        int wearPercent,
        long mediaErrors,
        int kelvin,
        long linkMegabits,
        long linkBestMegabits) {
    static DiskRow of(final DisksReplyDecoder.RowsDecoder row) {
        return new DiskRow(
                (int) row.chunk(),
                row.diskName(),
                row.score(),
                row.deservedScore(),
                row.ailment(),
                row.diskLatencyMicros(),
                row.peersLatencyMicros(),
                row.diskWarnings(),
                Math.max(0, 100 - row.diskSpareUsedPercent()),
                row.diskWearPercent(),
                row.diskMediaErrors(),
                row.diskKelvin(),
                row.linkMegabits(),
                row.linkBestMegabits());
    }
}
