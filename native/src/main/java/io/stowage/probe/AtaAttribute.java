package io.stowage.probe;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One SMART attribute of an ATA disk. Both pages hold 30 entries of 12 bytes, from byte 2 on:
 *
 * <pre>
 *   0    1       3       4       5     11        0    1
 *  +----+-------+-------+-------+-----+         +----+-----------+
 *  | id | flags | value | worst | raw |         | id | threshold |
 *  +----+-------+-------+-------+-----+         +----+-----------+
 * </pre>
 *
 * @param predictsFailure whether the disk is about to fail once the value has reached the threshold
 * @param value falls as the disk gets worse, on a scale of its maker's
 * @param threshold 0 if there is none
 * @param raw the low 16 bits of the raw count; makers put other figures above them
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

    /** The attributes of a disk, by id. */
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
