package io.stowage.probe;

import java.util.Optional;

/**
 * The output registers of an ATA command, taken from SCSI sense data. Source: SCSI / ATA Translation (SAT).
 *
 * @param signature LBA high and LBA mid, as one number
 */
record AtaRegisters(int count, int signature) {
    private static final int FIXED_FORMAT = 0x70;
    private static final int FIXED_BYTES = 14;
    private static final int DESCRIPTOR_FORMAT = 0x72;
    private static final int FIRST_DESCRIPTOR_OFFSET = 8;
    private static final int ATA_STATUS_RETURN = 9;
    private static final int ATA_STATUS_RETURN_BYTES = 14;
    /** Additional sense code 0 with qualifier 0x1d, read as one little-endian number. */
    private static final int PASS_THROUGH_INFORMATION_AVAILABLE = 0x1d00;

    private static final int STATUS_ERROR = 1;

    /** Parses the registers. Returns empty if the command failed or the adapter does not pass them through. */
    static Optional<AtaRegisters> of(final byte[] senseData) {
        final DrivePage sense = new DrivePage(senseData);
        final int format = senseData.length < FIXED_BYTES ? 0 : sense.u8(0) & 0x7f;
        if (format == FIXED_FORMAT && sense.u16(12) == PASS_THROUGH_INFORMATION_AVAILABLE) {
            return unlessFailed(sense.u8(4), sense.u8(6), sense.u8(10), sense.u8(11));
        }
        if (format == DESCRIPTOR_FORMAT) {
            int at = FIRST_DESCRIPTOR_OFFSET;
            while (at + ATA_STATUS_RETURN_BYTES <= senseData.length) {
                if (sense.u8(at) == ATA_STATUS_RETURN) {
                    return unlessFailed(sense.u8(at + 13), sense.u8(at + 5), sense.u8(at + 9), sense.u8(at + 11));
                }
                at += 2 + sense.u8(at + 1);
            }
        }
        return Optional.empty();
    }

    private static Optional<AtaRegisters> unlessFailed(
            final int status, final int count, final int lbaMid, final int lbaHigh) {
        return (status & STATUS_ERROR) != 0
                ? Optional.empty()
                : Optional.of(new AtaRegisters(count, lbaHigh << Byte.SIZE | lbaMid));
    }
}
