package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * All commands that are ever sent to an ATA disk; they only read. Sources: the ATA Command Set (ACS), and SCSI / ATA
 * Translation (SAT) for ATA PASS-THROUGH (16), which carries them:
 *
 * <pre>
 *   0      1          2       4          6       8         10        12         14
 *  +------+----------+-------+----------+-------+---------+---------+----------+---------+
 *  | 0x85 | protocol | flags | features | count | LBA low | LBA mid | LBA high | command |
 *  +------+----------+-------+----------+-------+---------+---------+----------+---------+
 * </pre>
 */
public enum AtaCommand {
    /** CHECK POWER MODE, which does not spin a disk up. The result is in the registers. */
    CHECK_POWER_MODE(0xe5, 0, 0, false),
    /** IDENTIFY DEVICE. */
    IDENTIFY(0xec, 0, 0, true),
    /** SMART READ DATA: the attributes. */
    SMART_DATA(0xb0, 0xd0, 0xc24f00, true),
    /** SMART READ THRESHOLDS. */
    SMART_THRESHOLDS(0xb0, 0xd1, 0xc24f01, true),
    /** SMART RETURN STATUS. The result is in the registers. */
    SMART_STATUS(0xb0, 0xda, 0xc24f00, false),
    /** READ LOG EXT of log 0: how many pages each log has. */
    LOG_DIRECTORY(0x2f, 0, 0, true),
    /** READ LOG EXT of log 4, page 7: Solid State Device Statistics. */
    SOLID_STATE_STATISTICS(0x2f, 0, 0x0704, true);

    private static final int READ_LOG_EXT = 0x2f;
    private static final int PASS_THROUGH_16 = 0x85;
    private static final int COMMAND_BYTES = 16;
    private static final int NON_DATA = 3 << 1;
    private static final int PIO_DATA_IN = 4 << 1;
    private static final int EXTENDED = 1;
    private static final int RETURN_REGISTERS = 0x20;
    private static final int READ_COUNT_SECTORS = 0x0e;
    private static final int SECTOR_BYTES = 512;
    private static final int SENSE_BYTES = 32;
    // The kernel's command timeout. It is long, because the kernel resets a disk that exceeds it. Callers stop waiting
    // much sooner.
    private static final int TIMEOUT_MS = 60_000;

    private final int code;
    private final int features;
    private final int address;
    private final boolean readsSector;

    AtaCommand(final int code, final int features, final int address, final boolean readsSector) {
        this.code = code;
        this.features = features;
        this.address = address;
        this.readsSector = readsSector;
    }

    /**
     * Sends the command by {@code SG_IO}, and blocks until the disk responds.
     *
     * @param device a node such as {@code /dev/sda}
     * @return the data sector, or the sense data for a command whose result is in the registers
     * @throws IOException if the kernel, the adapter or the disk rejects the command
     */
    public byte[] sendTo(final Path device) throws IOException {
        try (OpenFile file = OpenFile.open(device, OpenFlags.READ_ONLY | OpenFlags.NON_BLOCKING);
                Arena arena = Arena.ofConfined()) {
            final MemorySegment sector = arena.allocate(readsSector ? SECTOR_BYTES : 0, SECTOR_BYTES);
            final MemorySegment senseBuffer = arena.allocate(SENSE_BYTES);
            final MemorySegment header = header(arena, sector, senseBuffer);
            final String what = "ATA " + name() + " " + device;
            Ioctl.call(file, SgIoLayout.SG_IO, what, header);

            final int hostStatus = header.get(JAVA_SHORT, SgIoLayout.HOST_STATUS_OFFSET);
            if (hostStatus != 0) {
                throw new IOException(what + ": the adapter does not reach the disk (host status " + hostStatus
                        + "); look in the kernel log");
            }
            final byte[] sense = senseBuffer
                    .asSlice(0, header.get(JAVA_BYTE, SgIoLayout.SB_LEN_WR_OFFSET))
                    .toArray(JAVA_BYTE);
            if (!readsSector) {
                return sense;
            }
            if (header.get(JAVA_BYTE, SgIoLayout.STATUS_OFFSET) != 0) {
                throw new IOException(what + ": the disk refuses (sense data "
                        + HexFormat.of().formatHex(sense) + ")");
            }
            return sector.toArray(JAVA_BYTE);
        }
    }

    private MemorySegment header(final Arena arena, final MemorySegment sector, final MemorySegment sense) {
        final MemorySegment header = arena.allocate(SgIoLayout.SIZE_BYTES, Long.BYTES);
        header.set(JAVA_INT, SgIoLayout.INTERFACE_ID_OFFSET, SgIoLayout.INTERFACE_ID);
        header.set(
                JAVA_INT,
                SgIoLayout.DXFER_DIRECTION_OFFSET,
                readsSector ? SgIoLayout.SG_DXFER_FROM_DEV : SgIoLayout.SG_DXFER_NONE);
        header.set(JAVA_BYTE, SgIoLayout.CMD_LEN_OFFSET, (byte) COMMAND_BYTES);
        header.set(JAVA_BYTE, SgIoLayout.MX_SB_LEN_OFFSET, (byte) SENSE_BYTES);
        header.set(JAVA_INT, SgIoLayout.DXFER_LEN_OFFSET, (int) sector.byteSize());
        header.set(ADDRESS, SgIoLayout.DXFERP_OFFSET, sector);
        header.set(ADDRESS, SgIoLayout.CMDP_OFFSET, arena.allocateFrom(JAVA_BYTE, passThrough()));
        header.set(ADDRESS, SgIoLayout.SBP_OFFSET, sense);
        header.set(JAVA_INT, SgIoLayout.TIMEOUT_OFFSET, TIMEOUT_MS);
        return header;
    }

    /** Returns the SCSI ATA PASS-THROUGH (16) command block for this command. */
    byte[] passThrough() {
        final byte[] command = new byte[COMMAND_BYTES];
        command[0] = (byte) PASS_THROUGH_16;
        command[1] = (byte) ((readsSector ? PIO_DATA_IN : NON_DATA) | (code == READ_LOG_EXT ? EXTENDED : 0));
        command[2] = (byte) (readsSector ? READ_COUNT_SECTORS : RETURN_REGISTERS);
        command[4] = (byte) features;
        command[6] = (byte) (readsSector ? 1 : 0);
        command[8] = (byte) address;
        command[10] = (byte) (address >> 8);
        command[12] = (byte) (address >> 16);
        command[14] = (byte) code;
        return command;
    }
}
