package io.stowage.probe;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One SMART attribute of an ATA disk. The data page (left) and the threshold page (right) each hold 30 entries of 12
 * bytes, starting at byte 2:
 *
 * <pre>
 *   0    1       3       4       5     11        0    1
 *  +----+-------+-------+-------+-----+         +----+-----------+
 *  | id | flags | value | worst | raw |         | id | threshold |
 *  +----+-------+-------+-------+-----+         +----+-----------+
 * </pre>
 *
 * @param predictsFailure whether this is a pre-failure attribute, for which reaching the threshold means imminent
 *     failure
 * @param value the normalised value, which falls on a vendor-specific scale as the disk degrades
 * @param threshold the failure threshold; 0 if there is none
 * @param raw the low 16 bits of the raw count; vendors store other data in the higher bits
 */
record AtaAttribute(boolean predictsFailure, int value, int threshold, int raw) {
    static final int REALLOCATED_SECTORS = 5;
    static final int UNCORRECTABLE_ERRORS = 187;
    static final int AIRFLOW_TEMPERATURE = 190;
    static final int TEMPERATURE = 194;
    static final int PENDING_SECTORS = 197;

    private static final int FIRST_OFFSET = 2;
    private static final int ENTRY_BYTES = 12;
    private static final int END_OFFSET = FIRST_OFFSET + 30 * ENTRY_BYTES;

    /** Parses a disk's attributes, and returns them by ID. */
    static Map<Integer, AtaAttribute> of(final DrivePage data, final Optional<DrivePage> thresholds) {
        final Map<Integer, Integer> thresholdById = new TreeMap<>();
        thresholds.ifPresent(page -> {
            for (int at = FIRST_OFFSET; at < END_OFFSET; at += ENTRY_BYTES) {
                thresholdById.put(page.u8(at), page.u8(at + 1));
            }
        });
        final Map<Integer, AtaAttribute> attributes = new TreeMap<>();
        for (int at = FIRST_OFFSET; at < END_OFFSET; at += ENTRY_BYTES) {
            final int id = data.u8(at);
            if (id != 0) {
                attributes.put(
                        id,
                        new AtaAttribute(
                                (data.u8(at + 1) & 1) != 0,
                                data.u8(at + 3),
                                thresholdById.getOrDefault(id, 0),
                                data.u16(at + 5)));
            }
        }
        return attributes;
    }

    boolean fails() {
        return predictsFailure && threshold != 0 && value <= threshold;
    }
}
