package io.stowage.probe.linux;

/**
 * The structs of the ethtool ioctl. Sources: {@code include/uapi/linux/ethtool.h}, {@code sockios.h}, {@code if.h}.
 *
 * <pre>
 *  struct ifreq                             struct ethtool_drvinfo
 *   0           16           24        40    0       4          36          68         196
 *  +-----------+------------+---------+     +-------+----------+-----------+---- - - --+
 *  | ifr_name  | ifr_data * |         |     | cmd   | driver   | version   |           |
 *  +-----------+------------+---------+     +-------+----------+-----------+---- - - --+
 *
 *  struct ethtool_link_settings
 *   0       4        8         9              15                             16          48
 *  +-------+--------+---------+---- - - -----+------------------------------+--- - - ---+-------- - -
 *  | cmd   | speed  | duplex  |              | link_mode_masks_nwords    s8 |           | 3 masks of that many u32
 *  +-------+--------+---------+---- - - -----+------------------------------+--- - - ---+-------- - -
 * </pre>
 */
final class EthtoolLayout {
    static final int SIOCETHTOOL = 0x8946;

    /** The size of an interface name, including its terminating NUL. */
    static final int IFNAMSIZ = 16;
    /** {@code ifr_data}: address of the command's struct. */
    static final int IFR_DATA_OFFSET = IFNAMSIZ;
    /** {@code sizeof(struct ifreq)}. */
    static final int IFREQ_BYTES = 40;

    static final int ETHTOOL_GDRVINFO = 0x3;
    /** {@code driver}: the driver's name. */
    static final int DRIVER_OFFSET = Integer.BYTES;
    /** {@code sizeof(struct ethtool_drvinfo)}. */
    static final int DRVINFO_BYTES = 196;

    static final int ETHTOOL_GLINKSETTINGS = 0x4c;
    /** {@code speed}: Mb/s. */
    static final int SPEED_OFFSET = Integer.BYTES;

    static final int DUPLEX_OFFSET = SPEED_OFFSET + Integer.BYTES;
    static final int LINK_MODE_MASKS_NWORDS_OFFSET = 15;
    /** {@code sizeof(struct ethtool_link_settings)}, without the masks. */
    static final int LINK_SETTINGS_BYTES = 48;
    /** The number of masks that follow {@code struct ethtool_link_settings}. */
    static final int LINK_MODE_MASK_COUNT = 3;

    static final int SPEED_UNKNOWN = -1;
    static final int DUPLEX_HALF = 0;
    static final int DUPLEX_FULL = 1;

    private EthtoolLayout() {}
}
