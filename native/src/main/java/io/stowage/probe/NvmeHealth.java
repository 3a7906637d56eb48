package io.stowage.probe;

import io.stowage.probe.linux.NvmeCommand;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads the health of an NVMe drive. Source: the NVMe base specification.
 *
 * <pre>
 *  Identify Controller       SMART / Health Information
 *   4        24      64       0          1             3       4           5      6     160            176
 *  +--------+-------+        +----------+-------------+-------+-----------+------+- - -+--------------+
 *  | serial | model |        | warnings | temperature | spare | threshold | used |     | media errors |
 *  +--------+-------+        +----------+-------------+-------+-----------+------+- - -+--------------+
 * </pre>
 */
final class NvmeHealth {
    private static final int SERIAL_OFFSET = 4;
    private static final int SERIAL_BYTES = 20;
    private static final int MODEL_OFFSET = SERIAL_OFFSET + SERIAL_BYTES;
    private static final int MODEL_BYTES = 40;

    private static final int WARNINGS_OFFSET = 0;
    private static final int TEMPERATURE_OFFSET = WARNINGS_OFFSET + 1;
    private static final int SPARE_OFFSET = TEMPERATURE_OFFSET + Short.BYTES;
    private static final int THRESHOLD_OFFSET = SPARE_OFFSET + 1;
    private static final int USED_OFFSET = THRESHOLD_OFFSET + 1;
    private static final int MEDIA_ERRORS_OFFSET = 160;

    private static final int ZERO_CELSIUS_KELVIN = 273;
    private static final int FULL_SPARE_PERCENT = 95;

    private NvmeHealth() {}

    static DiskHealthReport read(final DriveCommands commands, final String name, final Path node) throws IOException {
        final DrivePage identity = new DrivePage(commands.send(NvmeCommand.IDENTIFY, node));
        final DrivePage log = new DrivePage(commands.send(NvmeCommand.SMART_LOG, node));
        final int warnings = log.u8(WARNINGS_OFFSET);
        final int kelvin = log.u16(TEMPERATURE_OFFSET);
        final int spare = log.u8(SPARE_OFFSET);
        final int threshold = log.u8(THRESHOLD_OFFSET);
        // Virtual drives and NVMe over Fabrics targets leave both at 0, which does not mean that the spare is
        // exhausted.
        final boolean hasSpare = spare != 0 || threshold != 0 || (warnings & DiskHealthReport.SPARE_LOW) != 0;
        final Reading<Integer> noSpare = Reading.unavailable(name + " does not report its spare");
        final int failures = warnings & ~DiskHealthReport.TEMPERATURE;
        // Many models report degraded reliability as soon as their rated endurance is used.
        final boolean isOnlyWorn = failures == DiskHealthReport.RELIABILITY_DEGRADED
                && log.u8(USED_OFFSET) >= DiskHealthReport.WORN_PERCENT
                && (!hasSpare || spare >= FULL_SPARE_PERCENT)
                && log.u128(MEDIA_ERRORS_OFFSET) == 0;
        return new DiskHealthReport(
                name,
                identity.text(MODEL_OFFSET, MODEL_BYTES),
                identity.text(SERIAL_OFFSET, SERIAL_BYTES),
                Reading.measured(log.u8(USED_OFFSET)),
                hasSpare ? Reading.measured(spare) : noSpare,
                hasSpare ? Reading.measured(threshold) : noSpare,
                Reading.measured(log.u128(MEDIA_ERRORS_OFFSET)),
                kelvin == 0
                        ? Reading.unavailable(name + " does not report its temperature")
                        : Reading.measured(kelvin - ZERO_CELSIUS_KELVIN),
                Reading.measured(warnings),
                failures != 0 && !isOnlyWorn);
    }
}
