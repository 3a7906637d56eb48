package io.stowage.probe;

import java.util.ArrayList;
import java.util.List;

/**
 * What a drive says of itself (SMART). A value that this kind of disk does not have is unavailable.
 *
 * @param device the kernel's name, as in {@code nvme3n1}
 * @param percentageUsed how much of its rated endurance is used up; may exceed 100
 * @param sparePercent how much of its spare capacity is left
 * @param spareThresholdPercent the spare below which its maker calls it failed
 * @param mediaErrors over its life. NVMe: errors it could not correct. ATA: those, plus reallocated and pending sectors
 * @param criticalWarning NVMe's bits, such as {@link #SPARE_LOW}; 0 if all is well
 * @param failing whether the drive itself says that it fails. NVMe: any critical warning but {@link #TEMPERATURE}, which
 *     passes, and {@link #RELIABILITY_DEGRADED} from wear alone. ATA: the verdict of SMART RETURN STATUS
 */
public record DiskHealthReport(
        String device,
        String model,
        String serial,
        Reading<Integer> percentageUsed,
        Reading<Integer> sparePercent,
        Reading<Integer> spareThresholdPercent,
        Reading<Long> mediaErrors,
        Reading<Integer> temperatureCelsius,
        Reading<Integer> criticalWarning,
        boolean failing) {
    /** Critical warning: the spare has fallen below its threshold. */
    public static final int SPARE_LOW = 1;
    /** Critical warning: too hot or too cold. */
    public static final int TEMPERATURE = 1 << 1;
    /** Critical warning: media or internal errors have degraded its reliability. */
    public static final int RELIABILITY_DEGRADED = 1 << 2;
    /** Critical warning: it takes no more writes. */
    public static final int READ_ONLY = 1 << 3;
    /** Critical warning: what saves its cache at a loss of power has failed. */
    public static final int BACKUP_FAILED = 1 << 4;

    /** The wear at which the rated endurance is used up. */
    public static final int WORN_PERCENT = 100;

    private static final List<String> WARNINGS = List.of(
            "spare below its threshold",
            "temperature out of range",
            "reliability degraded",
            "read-only",
            "power-loss protection failed",
            "persistent memory read-only");

    /** The critical warnings in words, one for each bit that is set. */
    public List<String> warnings() {
        final int bits = criticalWarning.orElse(0);
        final List<String> words = new ArrayList<>();
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            if ((bits & (1 << bit)) != 0) {
                words.add(bit < WARNINGS.size() ? WARNINGS.get(bit) : "critical warning " + bit);
            }
        }
        return List.copyOf(words);
    }
}
