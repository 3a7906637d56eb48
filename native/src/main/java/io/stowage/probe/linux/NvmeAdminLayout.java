package io.stowage.probe.linux;

/**
 * {@code struct nvme_admin_cmd}, the same on x86-64 and AArch64. Source: {@code include/uapi/linux/nvme_ioctl.h}.
 *
 * <pre>
 *   0        4      8        24     32      36         40      44        72
 *  +--------+------+-- - - -+------+- - - -+----------+-------+-- - - - -+
 *  | opcode | nsid |        | addr |       | data_len | cdw10 |          |
 *  +--------+------+-- - - -+------+- - - -+----------+-------+-- - - - -+
 * </pre>
 */
final class NvmeAdminLayout {
    static final long NVME_IOCTL_ADMIN_CMD = 0xc0484e41L;

    /** {@code opcode}: one byte. */
    static final int OPCODE_OFFSET = 0;
    /** {@code nsid}: the namespace ID. */
    static final int NSID_OFFSET = 4;
    /** {@code addr}: the address of the data buffer. */
    static final int ADDR_OFFSET = 24;
    /** {@code data_len}: the length of the data buffer, in bytes. */
    static final int DATA_LEN_OFFSET = 36;
    /** {@code cdw10}: the command's first argument. */
    static final int CDW10_OFFSET = DATA_LEN_OFFSET + Integer.BYTES;
    /** {@code sizeof(struct nvme_admin_cmd)}. */
    static final int SIZE_BYTES = 72;

    private NvmeAdminLayout() {}
}
