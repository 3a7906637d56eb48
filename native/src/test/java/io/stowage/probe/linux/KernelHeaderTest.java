package io.stowage.probe.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Uses the C compiler to check this package's struct layouts and constants against the system headers. */
final class KernelHeaderTest {
    private static final String INCLUDES = """
            #define _GNU_SOURCE
            #include <errno.h>
            #include <fcntl.h>
            #include <limits.h>
            #include <linux/btrfs.h>
            #include <linux/btrfs_tree.h>
            #include <linux/ethtool.h>
            #include <linux/fs.h>
            #include <linux/if.h>
            #include <linux/if_bonding.h>
            #include <linux/io_uring.h>
            #include <linux/netlink.h>
            #include <linux/nvme_ioctl.h>
            #include <linux/rtnetlink.h>
            #include <linux/sockios.h>
            #include <sched.h>
            #include <stddef.h>
            #include <scsi/sg.h>
            #include <sys/ioctl.h>
            #include <sys/mman.h>
            #include <sys/socket.h>
            #include <sys/stat.h>
            #include <sys/statvfs.h>
            #include <sys/syscall.h>
            #include <sys/utsname.h>
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"LINUX_X86_64", "LINUX_AARCH64"})
    void shouldMatchPlatformHeaders(final Platform platform) throws Exception {
        // given
        final String compiler = compilerOf(platform);
        assumeTrue(isOnPath(compiler), compiler + " is not installed: layouts not compared with the headers");

        // when
        final String errors = compile(compiler, assertionsOf(platform));

        // then
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldNoticeAWrongOffset() throws Exception {
        // given
        final String compiler = compilerOf(Platform.current());
        assumeTrue(isOnPath(compiler), compiler + " is not installed: layouts not compared with the headers");

        // when
        final String errors =
                compile(compiler, Map.of("offsetof(struct statvfs, f_flag)", StatVfsLayout.F_FLAG_OFFSET + 8L));

        // then
        assertThat(errors).contains("offsetof(struct statvfs, f_flag)");
    }

    private static Map<String, Long> assertionsOf(final Platform platform) {
        final Map<String, Long> expected = new LinkedHashMap<>();
        addStructs(expected);
        addConstants(expected);
        addNetworkStructs(expected);
        addNetworkConstants(expected);
        addDriveCommands(expected);
        addIoUring(expected);
        addDirectoryIoctls(expected);
        expected.put("O_TMPFILE", (long) OpenFlags.temporary(platform));
        expected.put("O_DIRECT", (long) OpenFlags.direct(platform));
        for (final Errno errno : Errno.values()) {
            expected.put(errno.name(), (long) errno.code());
        }
        return expected;
    }

    private static void addDirectoryIoctls(final Map<String, Long> expected) {
        expected.put("FS_IOC_FSGETXATTR", DirectoryIoctl.FS_IOC_FSGETXATTR);
        expected.put("sizeof(struct fsxattr)", (long) DirectoryIoctl.FSXATTR_BYTES);
        addField(expected, "struct fsxattr", "fsx_projid", DirectoryIoctl.FSX_PROJID_OFFSET, 4);
        expected.put("BTRFS_IOC_FS_INFO", DirectoryIoctl.BTRFS_IOC_FS_INFO);
        addStruct(expected, "struct btrfs_ioctl_fs_info_args", DirectoryIoctl.FS_INFO_BYTES, 8);
        addField(expected, "struct btrfs_ioctl_fs_info_args", "fsid", DirectoryIoctl.FSID_OFFSET, 16);
        expected.put("BTRFS_IOC_INO_LOOKUP", DirectoryIoctl.BTRFS_IOC_INO_LOOKUP);
        addStruct(expected, "struct btrfs_ioctl_ino_lookup_args", DirectoryIoctl.INO_LOOKUP_BYTES, 8);
        addField(expected, "struct btrfs_ioctl_ino_lookup_args", "treeid", DirectoryIoctl.TREEID_OFFSET, 8);
        addField(expected, "struct btrfs_ioctl_ino_lookup_args", "objectid", DirectoryIoctl.OBJECTID_OFFSET, 8);
        expected.put("BTRFS_FIRST_FREE_OBJECTID", DirectoryIoctl.BTRFS_FIRST_FREE_OBJECTID);
    }

    private static void addStructs(final Map<String, Long> expected) {
        addStruct(expected, "struct statvfs", StatVfsLayout.SIZE_BYTES, StatVfsLayout.ALIGNMENT_BYTES);
        addField(expected, "struct statvfs", "f_bsize", StatVfsLayout.F_BSIZE_OFFSET, 8);
        addField(expected, "struct statvfs", "f_frsize", StatVfsLayout.F_FRSIZE_OFFSET, 8);
        addField(expected, "struct statvfs", "f_blocks", StatVfsLayout.F_BLOCKS_OFFSET, 8);
        addField(expected, "struct statvfs", "f_bfree", StatVfsLayout.F_BFREE_OFFSET, 8);
        addField(expected, "struct statvfs", "f_bavail", StatVfsLayout.F_BAVAIL_OFFSET, 8);
        addField(expected, "struct statvfs", "f_files", StatVfsLayout.F_FILES_OFFSET, 8);
        addField(expected, "struct statvfs", "f_ffree", StatVfsLayout.F_FFREE_OFFSET, 8);
        addField(expected, "struct statvfs", "f_favail", StatVfsLayout.F_FAVAIL_OFFSET, 8);
        addField(expected, "struct statvfs", "f_fsid", StatVfsLayout.F_FSID_OFFSET, 8);
        addField(expected, "struct statvfs", "f_flag", StatVfsLayout.F_FLAG_OFFSET, 8);
        addField(expected, "struct statvfs", "f_namemax", StatVfsLayout.F_NAMEMAX_OFFSET, 8);
        addStruct(expected, "struct statx", StatxLayout.SIZE_BYTES, StatxLayout.ALIGNMENT_BYTES);
        addField(expected, "struct statx", "stx_mask", StatxLayout.STX_MASK_OFFSET, 4);
        addField(expected, "struct statx", "stx_attributes", StatxLayout.STX_ATTRIBUTES_OFFSET, 8);
        addField(expected, "struct statx", "stx_nlink", StatxLayout.STX_NLINK_OFFSET, 4);
        addField(expected, "struct statx", "stx_ino", StatxLayout.STX_INO_OFFSET, 8);
        addField(expected, "struct statx", "stx_blocks", StatxLayout.STX_BLOCKS_OFFSET, 8);
        addField(expected, "struct statx", "stx_dev_major", StatxLayout.STX_DEV_MAJOR_OFFSET, 4);
        addField(expected, "struct statx", "stx_mode", StatxLayout.STX_MODE_OFFSET, 2);
        addField(expected, "struct statx", "stx_mnt_id", StatxLayout.STX_MNT_ID_OFFSET, 8);
        addField(expected, "struct statx", "stx_dio_mem_align", StatxLayout.STX_DIO_MEM_ALIGN_OFFSET, 4);
        addField(expected, "struct statx", "stx_dio_offset_align", StatxLayout.STX_DIO_OFFSET_ALIGN_OFFSET, 4);
        addStruct(expected, "struct utsname", UtsnameLayout.SIZE_BYTES, 1);
        addField(expected, "struct utsname", "sysname", UtsnameLayout.SYSNAME_OFFSET, UtsnameLayout.TEXT_BYTES);
        addField(expected, "struct utsname", "nodename", UtsnameLayout.NODENAME_OFFSET, UtsnameLayout.TEXT_BYTES);
        addField(expected, "struct utsname", "release", UtsnameLayout.RELEASE_OFFSET, UtsnameLayout.TEXT_BYTES);
        addField(expected, "struct utsname", "version", UtsnameLayout.VERSION_OFFSET, UtsnameLayout.TEXT_BYTES);
        addField(expected, "struct utsname", "machine", UtsnameLayout.MACHINE_OFFSET, UtsnameLayout.TEXT_BYTES);
        addField(expected, "struct utsname", "domainname", UtsnameLayout.DOMAINNAME_OFFSET, UtsnameLayout.TEXT_BYTES);
        addStruct(expected, "cpu_set_t", CpuMaskLayout.SIZE_BYTES, CpuMaskLayout.ALIGNMENT_BYTES);
        expected.put("__NCPUBITS", (long) CpuMaskLayout.CPUS_PER_WORD);
        expected.put("sizeof(__cpu_mask)", (long) CpuMaskLayout.WORD_BYTES);
    }

    private static void addConstants(final Map<String, Long> expected) {
        expected.put("ST_RDONLY", StatVfsLayout.ST_RDONLY);
        expected.put("STATX_NLINK", (long) StatxLayout.STATX_NLINK);
        expected.put("STATX_INO", (long) StatxLayout.STATX_INO);
        expected.put("STATX_BLOCKS", (long) StatxLayout.STATX_BLOCKS);
        expected.put("STATX_ATTR_IMMUTABLE", (long) StatxLayout.STATX_ATTR_IMMUTABLE);
        expected.put("AT_SYMLINK_NOFOLLOW", (long) StatxLayout.AT_SYMLINK_NOFOLLOW);
        expected.put("STATX_TYPE", (long) StatxLayout.STATX_TYPE);
        expected.put("STATX_MNT_ID", (long) StatxLayout.STATX_MNT_ID);
        expected.put("STATX_DIOALIGN", (long) StatxLayout.STATX_DIOALIGN);
        expected.put("AT_FDCWD", (long) StatxLayout.AT_FDCWD);
        expected.put("AT_NO_AUTOMOUNT", (long) StatxLayout.AT_NO_AUTOMOUNT);
        expected.put("AT_EMPTY_PATH", (long) StatxLayout.AT_EMPTY_PATH);
        expected.put("S_IFMT", (long) StatxLayout.S_IFMT);
        expected.put("S_IFDIR", (long) StatxLayout.S_IFDIR);
        expected.put("O_RDONLY", (long) OpenFlags.READ_ONLY);
        expected.put("O_RDWR", (long) OpenFlags.READ_WRITE);
        expected.put("O_CREAT", (long) OpenFlags.CREATE);
        expected.put("O_EXCL", (long) OpenFlags.EXCLUSIVE);
        expected.put("O_NONBLOCK", (long) OpenFlags.NON_BLOCKING);
        expected.put("O_CLOEXEC", (long) OpenFlags.CLOSE_ON_EXEC);
        expected.put("BLKSSZGET", BlockDeviceIoctl.BLKSSZGET);
        expected.put("BLKPBSZGET", BlockDeviceIoctl.BLKPBSZGET);
        expected.put("BLKROTATIONAL", BlockDeviceIoctl.BLKROTATIONAL);
        expected.put("BLKGETSIZE64", BlockDeviceIoctl.BLKGETSIZE64);
        expected.put("MADV_DONTNEED", (long) MemoryAdvice.MADV_DONTNEED);
        expected.put("MADV_REMOVE", (long) MemoryAdvice.MADV_REMOVE);
        expected.put("MADV_HUGEPAGE", (long) MemoryAdvice.MADV_HUGEPAGE);
        // The argument types of the system calls.
        expected.put("sizeof(off_t)", (long) Long.BYTES);
        expected.put("sizeof(size_t)", (long) Long.BYTES);
        expected.put("sizeof(pid_t)", (long) Integer.BYTES);
    }

    private static void addNetworkStructs(final Map<String, Long> expected) {
        addStruct(expected, "struct nlmsghdr", NetlinkLayout.HEADER_BYTES, NetlinkLayout.ALIGNMENT_BYTES);
        addField(expected, "struct nlmsghdr", "nlmsg_len", NetlinkLayout.NLMSG_LEN_OFFSET, 4);
        addField(expected, "struct nlmsghdr", "nlmsg_type", NetlinkLayout.NLMSG_TYPE_OFFSET, 2);
        addField(expected, "struct nlmsghdr", "nlmsg_flags", NetlinkLayout.NLMSG_FLAGS_OFFSET, 2);
        addField(expected, "struct nlmsghdr", "nlmsg_seq", NetlinkLayout.NLMSG_SEQ_OFFSET, 4);
        addField(expected, "struct nlmsghdr", "nlmsg_pid", NetlinkLayout.NLMSG_PID_OFFSET, 4);
        addStruct(expected, "struct nlattr", NetlinkLayout.ATTRIBUTE_HEADER_BYTES, 2);
        addField(expected, "struct nlattr", "nla_len", NetlinkLayout.NLA_LEN_OFFSET, 2);
        addField(expected, "struct nlattr", "nla_type", NetlinkLayout.NLA_TYPE_OFFSET, 2);
        addStruct(expected, "struct ifinfomsg", LinkLayout.HEADER_BYTES, 4);
        addField(expected, "struct ifinfomsg", "ifi_index", LinkLayout.IFI_INDEX_OFFSET, 4);
        addField(expected, "struct ifinfomsg", "ifi_flags", LinkLayout.IFI_FLAGS_OFFSET, 4);
        addCounter(expected, "rx_packets", LinkLayout.RX_PACKETS_OFFSET);
        addCounter(expected, "tx_packets", LinkLayout.TX_PACKETS_OFFSET);
        addCounter(expected, "rx_bytes", LinkLayout.RX_BYTES_OFFSET);
        addCounter(expected, "tx_bytes", LinkLayout.TX_BYTES_OFFSET);
        addCounter(expected, "rx_errors", LinkLayout.RX_ERRORS_OFFSET);
        addCounter(expected, "tx_errors", LinkLayout.TX_ERRORS_OFFSET);
        addCounter(expected, "rx_dropped", LinkLayout.RX_DROPPED_OFFSET);
        addCounter(expected, "tx_dropped", LinkLayout.TX_DROPPED_OFFSET);
        addCounter(expected, "rx_missed_errors", LinkLayout.RX_MISSED_ERRORS_OFFSET);
        addStruct(expected, "struct ifaddrmsg", AddressLayout.HEADER_BYTES, 4);
        addField(expected, "struct ifaddrmsg", "ifa_prefixlen", AddressLayout.IFA_PREFIXLEN_OFFSET, 1);
        addField(expected, "struct ifaddrmsg", "ifa_index", AddressLayout.IFA_INDEX_OFFSET, 4);
        addStruct(expected, "struct ifreq", EthtoolLayout.IFREQ_BYTES, 8);
        addField(expected, "struct ifreq", "ifr_data", EthtoolLayout.IFR_DATA_OFFSET, 8);
        addStruct(expected, "struct ethtool_drvinfo", EthtoolLayout.DRVINFO_BYTES, 4);
        addField(expected, "struct ethtool_drvinfo", "driver", EthtoolLayout.DRIVER_OFFSET, 32);
        addStruct(expected, "struct ethtool_link_settings", EthtoolLayout.LINK_SETTINGS_BYTES, 4);
        addField(expected, "struct ethtool_link_settings", "speed", EthtoolLayout.SPEED_OFFSET, 4);
        addField(expected, "struct ethtool_link_settings", "duplex", EthtoolLayout.DUPLEX_OFFSET, 1);
        addField(
                expected,
                "struct ethtool_link_settings",
                "link_mode_masks_nwords",
                EthtoolLayout.LINK_MODE_MASKS_NWORDS_OFFSET,
                1);
    }

    private static void addNetworkConstants(final Map<String, Long> expected) {
        expected.put("NLMSG_ALIGNTO", (long) NetlinkLayout.ALIGNMENT_BYTES);
        expected.put("NLA_ALIGNTO", (long) NetlinkLayout.ALIGNMENT_BYTES);
        expected.put("NLA_TYPE_MASK & 0xffff", (long) NetlinkLayout.NLA_TYPE_MASK);
        expected.put("AF_NETLINK", (long) NetlinkLayout.AF_NETLINK);
        expected.put("AF_UNIX", (long) UnixDatagram.AF_UNIX);
        expected.put("SOCK_DGRAM", (long) UnixDatagram.SOCK_DGRAM);
        expected.put("MSG_DONTWAIT", (long) UnixDatagram.MSG_DONTWAIT);
        expected.put("SOCK_RAW", (long) NetlinkLayout.SOCK_RAW);
        expected.put("SOCK_CLOEXEC", (long) NetlinkLayout.SOCK_CLOEXEC);
        expected.put("NETLINK_ROUTE", (long) NetlinkLayout.NETLINK_ROUTE);
        expected.put("MSG_TRUNC", (long) NetlinkLayout.MSG_TRUNC);
        expected.put("NLM_F_REQUEST | NLM_F_DUMP", (long) NetlinkLayout.NLM_F_REQUEST_DUMP);
        expected.put("NLM_F_DUMP_INTR", (long) NetlinkLayout.NLM_F_DUMP_INTR);
        expected.put("NLMSG_ERROR", (long) NetlinkLayout.NLMSG_ERROR);
        expected.put("NLMSG_DONE", (long) NetlinkLayout.NLMSG_DONE);
        expected.put("RTM_GETLINK", (long) NetlinkLayout.RTM_GETLINK);
        expected.put("RTM_NEWLINK", (long) NetlinkLayout.RTM_NEWLINK);
        expected.put("RTM_GETADDR", (long) NetlinkLayout.RTM_GETADDR);
        expected.put("RTM_NEWADDR", (long) NetlinkLayout.RTM_NEWADDR);
        expected.put("IFF_UP", (long) LinkLayout.IFF_UP);
        expected.put("IFF_LOOPBACK", (long) LinkLayout.IFF_LOOPBACK);
        expected.put("IFF_LOWER_UP", (long) LinkLayout.IFF_LOWER_UP);
        expected.put("IF_OPER_UNKNOWN", (long) LinkLayout.IF_OPER_UNKNOWN);
        expected.put("IF_OPER_UP", (long) LinkLayout.IF_OPER_UP);
        expected.put("IFLA_ADDRESS", (long) LinkLayout.IFLA_ADDRESS);
        expected.put("IFLA_IFNAME", (long) LinkLayout.IFLA_IFNAME);
        expected.put("IFLA_MTU", (long) LinkLayout.IFLA_MTU);
        expected.put("IFLA_LINK", (long) LinkLayout.IFLA_LINK);
        expected.put("IFLA_MASTER", (long) LinkLayout.IFLA_MASTER);
        expected.put("IFLA_OPERSTATE", (long) LinkLayout.IFLA_OPERSTATE);
        expected.put("IFLA_LINKINFO", (long) LinkLayout.IFLA_LINKINFO);
        expected.put("IFLA_STATS64", (long) LinkLayout.IFLA_STATS64);
        expected.put("IFLA_LINK_NETNSID", (long) LinkLayout.IFLA_LINK_NETNSID);
        expected.put("IFLA_INFO_KIND", (long) LinkLayout.IFLA_INFO_KIND);
        expected.put("IFLA_INFO_SLAVE_KIND", (long) LinkLayout.IFLA_INFO_SLAVE_KIND);
        expected.put("IFLA_INFO_SLAVE_DATA", (long) LinkLayout.IFLA_INFO_SLAVE_DATA);
        expected.put("IFLA_BOND_SLAVE_STATE", (long) LinkLayout.IFLA_BOND_SLAVE_STATE);
        expected.put("BOND_STATE_ACTIVE", (long) LinkLayout.BOND_STATE_ACTIVE);
        expected.put("IFA_ADDRESS", (long) AddressLayout.IFA_ADDRESS);
        expected.put("IFA_LOCAL", (long) AddressLayout.IFA_LOCAL);
        expected.put("SIOCETHTOOL", (long) EthtoolLayout.SIOCETHTOOL);
        expected.put("IFNAMSIZ", (long) EthtoolLayout.IFNAMSIZ);
        expected.put("ETHTOOL_GDRVINFO", (long) EthtoolLayout.ETHTOOL_GDRVINFO);
        expected.put("ETHTOOL_GLINKSETTINGS", (long) EthtoolLayout.ETHTOOL_GLINKSETTINGS);
        expected.put("SPEED_UNKNOWN", (long) EthtoolLayout.SPEED_UNKNOWN);
        expected.put("DUPLEX_HALF", (long) EthtoolLayout.DUPLEX_HALF);
        expected.put("DUPLEX_FULL", (long) EthtoolLayout.DUPLEX_FULL);
    }

    private static void addDriveCommands(final Map<String, Long> expected) {
        final String nvme = "struct nvme_admin_cmd";
        addStruct(expected, nvme, NvmeAdminLayout.SIZE_BYTES, 8);
        addField(expected, nvme, "opcode", NvmeAdminLayout.OPCODE_OFFSET, 1);
        addField(expected, nvme, "nsid", NvmeAdminLayout.NSID_OFFSET, 4);
        addField(expected, nvme, "addr", NvmeAdminLayout.ADDR_OFFSET, 8);
        addField(expected, nvme, "data_len", NvmeAdminLayout.DATA_LEN_OFFSET, 4);
        addField(expected, nvme, "cdw10", NvmeAdminLayout.CDW10_OFFSET, 4);
        expected.put("NVME_IOCTL_ADMIN_CMD", NvmeAdminLayout.NVME_IOCTL_ADMIN_CMD);
        final String scsi = "struct sg_io_hdr";
        addStruct(expected, scsi, SgIoLayout.SIZE_BYTES, 8);
        addField(expected, scsi, "interface_id", SgIoLayout.INTERFACE_ID_OFFSET, 4);
        addField(expected, scsi, "dxfer_direction", SgIoLayout.DXFER_DIRECTION_OFFSET, 4);
        addField(expected, scsi, "cmd_len", SgIoLayout.CMD_LEN_OFFSET, 1);
        addField(expected, scsi, "mx_sb_len", SgIoLayout.MX_SB_LEN_OFFSET, 1);
        addField(expected, scsi, "dxfer_len", SgIoLayout.DXFER_LEN_OFFSET, 4);
        addField(expected, scsi, "dxferp", SgIoLayout.DXFERP_OFFSET, 8);
        addField(expected, scsi, "cmdp", SgIoLayout.CMDP_OFFSET, 8);
        addField(expected, scsi, "sbp", SgIoLayout.SBP_OFFSET, 8);
        addField(expected, scsi, "timeout", SgIoLayout.TIMEOUT_OFFSET, 4);
        addField(expected, scsi, "status", SgIoLayout.STATUS_OFFSET, 1);
        addField(expected, scsi, "sb_len_wr", SgIoLayout.SB_LEN_WR_OFFSET, 1);
        addField(expected, scsi, "host_status", SgIoLayout.HOST_STATUS_OFFSET, 2);
        expected.put("SG_IO", SgIoLayout.SG_IO);
        expected.put("SG_DXFER_NONE", (long) SgIoLayout.SG_DXFER_NONE);
        expected.put("SG_DXFER_FROM_DEV", (long) SgIoLayout.SG_DXFER_FROM_DEV);
    }

    private static void addIoUring(final Map<String, Long> expected) {
        final String parameters = "struct io_uring_params";
        addStruct(expected, parameters, IoUringLayout.PARAMS_BYTES, 8);
        addField(expected, parameters, "sq_entries", IoUringLayout.SQ_ENTRIES_OFFSET, 4);
        addField(expected, parameters, "cq_entries", IoUringLayout.CQ_ENTRIES_OFFSET, 4);
        addField(expected, parameters, "features", IoUringLayout.FEATURES_OFFSET, 4);
        addField(expected, parameters, "sq_off.tail", IoUringLayout.SQ_TAIL_OFFSET, 4);
        addField(expected, parameters, "sq_off.array", IoUringLayout.SQ_ARRAY_OFFSET, 4);
        addField(expected, parameters, "cq_off.head", IoUringLayout.CQ_HEAD_OFFSET, 4);
        addField(expected, parameters, "cq_off.tail", IoUringLayout.CQ_TAIL_OFFSET, 4);
        addField(expected, parameters, "cq_off.cqes", IoUringLayout.CQ_CQES_OFFSET, 4);
        addStruct(expected, "struct io_uring_sqe", IoUringLayout.SQE_BYTES, 8);
        addField(expected, "struct io_uring_sqe", "opcode", IoUringLayout.SQE_OPCODE_OFFSET, 1);
        addField(expected, "struct io_uring_sqe", "fd", IoUringLayout.SQE_FD_OFFSET, 4);
        addField(expected, "struct io_uring_sqe", "off", IoUringLayout.SQE_OFF_OFFSET, 8);
        addField(expected, "struct io_uring_sqe", "addr", IoUringLayout.SQE_ADDR_OFFSET, 8);
        addField(expected, "struct io_uring_sqe", "len", IoUringLayout.SQE_LEN_OFFSET, 4);
        addField(expected, "struct io_uring_sqe", "user_data", IoUringLayout.SQE_USER_DATA_OFFSET, 8);
        addStruct(expected, "struct io_uring_cqe", IoUringLayout.CQE_BYTES, 8);
        addField(expected, "struct io_uring_cqe", "user_data", IoUringLayout.CQE_USER_DATA_OFFSET, 8);
        addField(expected, "struct io_uring_cqe", "res", IoUringLayout.CQE_RES_OFFSET, 4);
        expected.put("IORING_OP_NOP", (long) IoUringLayout.IORING_OP_NOP);
        expected.put("IORING_OP_READ", (long) IoUringLayout.IORING_OP_READ);
        expected.put("IORING_OP_WRITE", (long) IoUringLayout.IORING_OP_WRITE);
        expected.put("IORING_FEAT_RW_CUR_POS", (long) IoUringLayout.IORING_FEAT_RW_CUR_POS);
        expected.put("MAP_SHARED", (long) IoUringLayout.MAP_SHARED);
        expected.put("IORING_ENTER_GETEVENTS", IoUringLayout.IORING_ENTER_GETEVENTS);
        expected.put("IORING_OFF_SQ_RING", IoUringLayout.IORING_OFF_SQ_RING);
        expected.put("IORING_OFF_SQES", IoUringLayout.IORING_OFF_SQES);
        expected.put("SYS_io_uring_setup", IoUringLayout.SYS_IO_URING_SETUP);
        expected.put("SYS_io_uring_enter", IoUringLayout.SYS_IO_URING_ENTER);
        expected.put("PROT_READ | PROT_WRITE", (long) IoUringLayout.PROT_READ_WRITE);
    }

    private static void addCounter(final Map<String, Long> expected, final String name, final int offset) {
        addField(expected, "struct rtnl_link_stats64", name, offset, 8);
    }

    private static void addStruct(
            final Map<String, Long> expected, final String struct, final long sizeBytes, final long alignmentBytes) {
        expected.put("sizeof(" + struct + ")", sizeBytes);
        expected.put("_Alignof(" + struct + ")", alignmentBytes);
    }

    private static void addField(
            final Map<String, Long> expected,
            final String struct,
            final String field,
            final long offsetBytes,
            final long sizeBytes) {
        expected.put("offsetof(" + struct + ", " + field + ")", offsetBytes);
        expected.put("sizeof(((" + struct + " *)0)->" + field + ")", sizeBytes);
    }

    private String compile(final String compiler, final Map<String, Long> expected)
            throws IOException, InterruptedException {
        final Path source = directory.resolve("layout.c");
        Files.writeString(
                source,
                expected.entrySet().stream()
                        .map(entry -> "_Static_assert((long long)(" + entry.getKey() + ") == " + entry.getValue()
                                + "LL, \"" + entry.getKey() + "\");")
                        .collect(Collectors.joining("\n", INCLUDES, "\n")));
        final Process process = new ProcessBuilder(compiler, "-std=gnu11", "-fsyntax-only", source.toString())
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue() == 0).as(output).isEqualTo(output.isEmpty());
        return output;
    }

    private static String compilerOf(final Platform platform) {
        return platform == Platform.current()
                ? "gcc"
                : switch (platform) {
                    case LINUX_X86_64 -> "x86_64-linux-gnu-gcc";
                    case LINUX_AARCH64 -> "aarch64-linux-gnu-gcc";
                    case UNSUPPORTED -> "gcc for an unsupported system";
                };
    }

    private static boolean isOnPath(final String program) {
        return Arrays.stream(String.valueOf(System.getenv("PATH")).split(File.pathSeparator, -1))
                .anyMatch(pathEntry -> Files.isExecutable(Path.of(pathEntry, program)));
    }
}
