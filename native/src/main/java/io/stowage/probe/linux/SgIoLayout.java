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
    /** {@code SG_IO}. */
    static final long SG_IO = 0x2285;
    /** The only {@code interface_id}. */
    static final int INTERFACE_ID = 'S';
    /** {@code SG_DXFER_NONE}. */
    static final int SG_DXFER_NONE = -1;
    /** {@code SG_DXFER_FROM_DEV}. */
    static final int SG_DXFER_FROM_DEV = -3;

    /** {@code interface_id}. */
    static final int INTERFACE_ID_OFFSET = 0;
    /** {@code dxfer_direction}. */
    static final int DXFER_DIRECTION_OFFSET = INTERFACE_ID_OFFSET + Integer.BYTES;
    /** {@code cmd_len}: one byte. */
    static final int CMD_LEN_OFFSET = DXFER_DIRECTION_OFFSET + Integer.BYTES;
    /** {@code mx_sb_len}: room for sense data, one byte. */
    static final int MX_SB_LEN_OFFSET = CMD_LEN_OFFSET + 1;
    /** {@code dxfer_len}: room for the answer. */
    static final int DXFER_LEN_OFFSET = 12;
    /** {@code dxferp}: where the answer goes. */
    static final int DXFERP_OFFSET = DXFER_LEN_OFFSET + Integer.BYTES;
    /** {@code cmdp}: the command. */
    static final int CMDP_OFFSET = DXFERP_OFFSET + Long.BYTES;
    /** {@code sbp}: where sense data go. */
    static final int SBP_OFFSET = CMDP_OFFSET + Long.BYTES;
    /** {@code timeout}: milliseconds. */
    static final int TIMEOUT_OFFSET = SBP_OFFSET + Long.BYTES;
    /** {@code status}: SCSI's, one byte; 0 is good. */
    static final int STATUS_OFFSET = 64;
    /** {@code sb_len_wr}: bytes of sense data, one byte. */
    static final int SB_LEN_WR_OFFSET = 67;
    /** {@code host_status}: the adapter's, two bytes; 0 is good. */
    static final int HOST_STATUS_OFFSET = SB_LEN_WR_OFFSET + 1;
    /** {@code sizeof(struct sg_io_hdr)}. */
    static final int SIZE_BYTES = 88;

    private SgIoLayout() {}
}
