package io.stowage.probe;

import java.util.ArrayList;
import java.util.List;

/**
 * A drive's SMART health data. Values that this kind of disk does not provide are unavailable.
 *
 * @param device the kernel name, such as {@code nvme3n1}
 * @param percentageUsed the used share of its rated endurance; may exceed 100
 * @param sparePercent the remaining share of its spare capacity
 * @param spareThresholdPercent the spare level below which the vendor considers it failed
 * @param mediaErrors the lifetime count of uncorrectable errors; for ATA, plus reallocated and pending sectors
 * @param criticalWarning NVMe's warning bits, such as {@link #SPARE_LOW}; 0 if there are none
 * @param failing whether the drive reports that it is failing. NVMe: any critical warning except {@link #TEMPERATURE},
 *     which is transient, and {@link #RELIABILITY_DEGRADED} caused by wear alone. ATA: the result of SMART RETURN
 *     STATUS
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
    /** Critical warning: the drive has become read-only. */
    public static final int READ_ONLY = 1 << 3;
    /** Critical warning: the power-loss protection of the drive's cache has failed. */
    public static final int BACKUP_FAILED = 1 << 4;
    /** Critical warning: the drive's persistent memory region has become read-only or unreliable. */
    public static final int PERSISTENT_MEMORY_READ_ONLY = 1 << 5;
    /** Critical warning, since NVMe 2.3: the state of the drive's personality settings is indeterminate. */
    public static final int INDETERMINATE_PERSONALITY = 1 << 6;

    /** The wear at which the rated endurance is used up. */
    public static final int WORN_PERCENT = 100;

    private static final List<String> WARNINGS = List.of(
            "spare below its threshold",
            "temperature out of range",
            "reliability degraded",
            "read-only",
            "power-loss protection failed",
            "persistent memory read-only",
            "indeterminate personality state");

    /** Returns a description of each critical warning bit that is set. */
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
