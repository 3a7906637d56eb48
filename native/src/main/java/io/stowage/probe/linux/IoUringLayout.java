package io.stowage.probe.linux;

/**
 * The structs of io_uring, the same on x86-64 and AArch64. Source: {@code include/uapi/linux/io_uring.h}.
 *
 * <pre>
 *  struct io_uring_params: the kernel says where the fields of both rings lie in the mapped memory
 *   0            4            20         40                       80                            120
 *  +------------+------------+----------+------------------------+-----------------------------+
 *  | sq_entries | cq_entries | features | sq_off: tail, array .. | cq_off: head, tail, cqes .. |
 *  +------------+------------+----------+------------------------+-----------------------------+
 *
 *  struct io_uring_sqe                                        struct io_uring_cqe
 *   0        4    8     16     24    32          40    64      0           8     12    16
 *  +--------+----+-----+------+-----+-----------+- - -+       +-----------+-----+- - -+
 *  | opcode | fd | off | addr | len | user_data |     |       | user_data | res |     |
 *  +--------+----+-----+------+-----+-----------+- - -+       +-----------+-----+- - -+
 * </pre>
 */
final class IoUringLayout {
    static final long SYS_IO_URING_SETUP = 425;
    static final long SYS_IO_URING_ENTER = 426;

    static final int IORING_OP_NOP = 0;
    static final int IORING_OP_READ = 22;
    static final int IORING_OP_WRITE = 23;
    static final long IORING_ENTER_GETEVENTS = 1;
    /**
     * A feature flag added in Linux 5.6, and so a test for {@link #IORING_OP_READ}. It also implies that one mapping
     * holds both rings (since 5.4).
     */
    static final int IORING_FEAT_RW_CUR_POS = 1 << 3;

    static final long IORING_OFF_SQ_RING = 0;
    static final long IORING_OFF_SQES = 0x10000000;
    static final int PROT_READ_WRITE = 3;
    static final int MAP_SHARED = 1;

    static final int SQ_ENTRIES_OFFSET = 0;
    static final int CQ_ENTRIES_OFFSET = SQ_ENTRIES_OFFSET + Integer.BYTES;
    static final int FEATURES_OFFSET = 20;
    static final int SQ_TAIL_OFFSET = 44;
    static final int SQ_ARRAY_OFFSET = 64;
    static final int CQ_HEAD_OFFSET = 80;
    static final int CQ_TAIL_OFFSET = CQ_HEAD_OFFSET + Integer.BYTES;
    static final int CQ_CQES_OFFSET = 100;
    static final int PARAMS_BYTES = 120;

    static final int SQE_OPCODE_OFFSET = 0;
    static final int SQE_FD_OFFSET = 4;
    static final int SQE_OFF_OFFSET = SQE_FD_OFFSET + Integer.BYTES;
    static final int SQE_ADDR_OFFSET = SQE_OFF_OFFSET + Long.BYTES;
    static final int SQE_LEN_OFFSET = SQE_ADDR_OFFSET + Long.BYTES;
    static final int SQE_USER_DATA_OFFSET = 32;
    static final int SQE_BYTES = 64;

    static final int CQE_USER_DATA_OFFSET = 0;
    static final int CQE_RES_OFFSET = CQE_USER_DATA_OFFSET + Long.BYTES;
    static final int CQE_BYTES = 16;

    private IoUringLayout() {}
}
