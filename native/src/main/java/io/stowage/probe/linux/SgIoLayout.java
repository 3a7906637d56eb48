package io.stowage.probe.linux;

/**
 * {@code struct sg_io_hdr}, the same on x86-64 and AArch64. Source: {@code include/scsi/sg.h}.
 *
 * <pre>
 *   0              4                 8         9           12          16       24     32    40        44
 *  +--------------+-----------------+---------+-----------+-----------+--------+------+-----+---------+- -
 *  | interface_id | dxfer_direction | cmd_len | mx_sb_len | dxfer_len | dxferp | cmdp | sbp | timeout |
 *  +--------------+-----------------+---------+-----------+-----------+--------+------+-----+---------+- -
 *   64       65     67          68            70     88
 *  +--------+- - - +-----------+-------------+- - - +
 *  | status |      | sb_len_wr | host_status |      |
 *  +--------+- - - +-----------+-------------+- - - +
 * </pre>
 */
final class SgIoLayout {
    static final long SG_IO = 0x2285;
    /** The only valid value of {@code interface_id}. */
    static final int INTERFACE_ID = 'S';

    static final int SG_DXFER_NONE = -1;
    static final int SG_DXFER_FROM_DEV = -3;

    static final int INTERFACE_ID_OFFSET = 0;
    static final int DXFER_DIRECTION_OFFSET = INTERFACE_ID_OFFSET + Integer.BYTES;
    /** {@code cmd_len}: one byte. */
    static final int CMD_LEN_OFFSET = DXFER_DIRECTION_OFFSET + Integer.BYTES;
    /** {@code mx_sb_len} (u8): the size of the sense buffer. */
    static final int MX_SB_LEN_OFFSET = CMD_LEN_OFFSET + 1;
    /** {@code dxfer_len}: the size of the data buffer. */
    static final int DXFER_LEN_OFFSET = 12;
    /** {@code dxferp}: the address of the data buffer. */
    static final int DXFERP_OFFSET = DXFER_LEN_OFFSET + Integer.BYTES;
    /** {@code cmdp}: the address of the command block. */
    static final int CMDP_OFFSET = DXFERP_OFFSET + Long.BYTES;
    /** {@code sbp}: the address of the sense buffer. */
    static final int SBP_OFFSET = CMDP_OFFSET + Long.BYTES;
    /** {@code timeout}: milliseconds. */
    static final int TIMEOUT_OFFSET = SBP_OFFSET + Long.BYTES;
    /** {@code status} (u8): the SCSI status; 0 for success. */
    static final int STATUS_OFFSET = 64;
    /** {@code sb_len_wr} (u8): the length of the returned sense data. */
    static final int SB_LEN_WR_OFFSET = 67;
    /** {@code host_status} (u16): the host adapter's status; 0 for success. */
    static final int HOST_STATUS_OFFSET = SB_LEN_WR_OFFSET + 1;
    /** {@code sizeof(struct sg_io_hdr)}. */
    static final int SIZE_BYTES = 88;

    private SgIoLayout() {}
}
