package io.stowage.client.blocking.internal;

import io.stowage.codecs.Ailment;
import io.stowage.codecs.DisksReplyDecoder;

/**
 * The disk and network link measurements of a chunk, and its health score. Values that the chunk did not report are 0,
 * unless stated otherwise.
 *
 * @param chunk the chunk id.
 * @param name the device name, such as {@code nvme3n1}; may be empty.
 * @param score the effective health score, from 0 to 100: the percentage of its capacity by which the chunk is
 *     weighted. At 0, its data is moved away.
 * @param deservedScore the score that it would have without the limit of {@code DISK_HEALTH_SHARE_PPM}.
 * @param ailment why {@code deservedScore} is below 100.
 * @param latencyMicros the latency of a small read; updated only when it changes by more than a third.
 * @param peersLatencyMicros the mean latency of comparable disks; 0 if there are too few.
 * @param warnings the six lowest NVMe critical warning bits; 64 if 4 comes from an ATA disk; 128 for I/O errors. The
 *     second byte has the {@link #extendedWarnings()}.
 * @param sparePercent the remaining spare capacity; 100 if not reported.
 * @param wearPercent the used share of the disk's rated endurance.
 * @param mediaErrors the number of media errors in the disk's lifetime.
 * @param kelvin the disk's temperature.
 * @param linkMegabits the current speed of the node's network link, in Mb/s.
 * @param linkBestMegabits the highest speed that this link has had, in Mb/s.
 * @param fileSystem a number that is equal for the chunks on one file system; 0 if no other chunk is known to be on it.
 * @param withheldBytes the offered capacity that does not count, because other chunks offer the same space.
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
        long linkBestMegabits,
        long fileSystem,
        long withheldBytes) {
    /**
     * Returns the two highest NVMe critical warning bits: 64 indeterminate personality state, 128 reserved.
     *
     * @return the bits; 0 below feature level 5.
     */
    public int extendedWarnings() {
        return warnings >>> Byte.SIZE;
    }

    static DiskRow of(final DisksReplyDecoder.RowsDecoder row) {
        final int extended = row.diskExtendedWarnings() == DisksReplyDecoder.RowsDecoder.diskExtendedWarningsNullValue()
                ? 0
                : row.diskExtendedWarnings();
        return new DiskRow(
                (int) row.chunk(),
                row.diskName(),
                row.score(),
                row.deservedScore(),
                row.ailment(),
                row.diskLatencyMicros(),
                row.peersLatencyMicros(),
                row.diskWarnings() | (extended << Byte.SIZE),
                Math.max(0, 100 - row.diskSpareUsedPercent()),
                row.diskWearPercent(),
                row.diskMediaErrors(),
                row.diskKelvin(),
                row.linkMegabits(),
                row.linkBestMegabits(),
                row.fileSystem() == DisksReplyDecoder.RowsDecoder.fileSystemNullValue() ? 0 : row.fileSystem(),
                row.withheldBytes() == DisksReplyDecoder.RowsDecoder.withheldBytesNullValue()
                        ? 0
                        : row.withheldBytes());
    }
}
