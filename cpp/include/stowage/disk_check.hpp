#ifndef STOWAGE_DISK_CHECK_HPP
#define STOWAGE_DISK_CHECK_HPP

#include <stowage/space.hpp>

namespace stowage {

/// How an extent manager compares its disks with its table. See ExtentProtocol::checkDisks().
struct DiskChecks {
    /// Starts the check of one disk. If you use fencing, first pass `epoch` to the daemon's SegmentFence::raise(). Then list the
    /// disk's segments, and compare them with the table. The epoch is 0, which fences nobody, without proveTable() and until the
    /// server has accepted the table.
    ///
    /// End each check with diskChecked() or diskCheckFailed(), in this call or later. Fail it if the daemon is unresponsive: a
    /// disk has one check at a time, and at most 64 run at once.
    std::function<void(const ChunkInfo &chunk, std::int64_t epoch)> start;

    std::chrono::nanoseconds interval = std::chrono::minutes(10);     ///< Between two checks of a disk.
    std::chrono::nanoseconds retryDelay = std::chrono::seconds(5);    ///< After a failed check.
    std::chrono::nanoseconds startupWait = std::chrono::seconds(10);  ///< The longest wait for the first checks.

    /// States that `start` passes the epoch to the daemon, and that every request to a daemon carries a fencingToken().
    bool usesFencing = false;
};

/// What the check of one disk has found.
struct DiskCheckResult {
    /// The extent id of each segment on the disk that the table does not account for. Keep these segments: they may be the only
    /// copies of data that a newer table lists.
    std::vector<std::uint64_t> unexplained;

    std::int64_t epoch = 0;  ///< The result of SegmentFence::raise(); 0 without fencing.
};

}  // namespace stowage

#endif
