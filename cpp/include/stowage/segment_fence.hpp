#ifndef STOWAGE_SEGMENT_FENCE_HPP
#define STOWAGE_SEGMENT_FENCE_HPP

#include <stowage/fencing_token.hpp>
#include <stowage_codecs/Tier.h>

#include <functional>
#include <memory>
#include <stdexcept>
#include <string>

namespace stowage {

using codecs::Tier;

/// Thrown by a SegmentFence for a request that must not take effect. The segment itself is not at fault.
struct FencedError : std::runtime_error {
    using std::runtime_error::runtime_error;
};

/// Lets a storage daemon reject the requests of a replaced extent manager, and a late request that a newer one for the same segment
/// has superseded. Use one for each disk and extent manager. Thread-safe.
///
/// Only the epoch is stored, in the file format of the Java SDK. The order within an epoch is kept in memory, so a request must not
/// outlive the daemon's process, as it could in a durable queue.
class SegmentFence {
public:
    /// Reads the stored epoch, if there is one. The file belongs on the disk that it protects, and is created with the first epoch.
    /// Throws std::runtime_error if its directory is missing, or the file is unreadable or damaged.
    explicit SegmentFence(const std::string &file);
    SegmentFence(const SegmentFence &) = delete;
    SegmentFence &operator=(const SegmentFence &) = delete;
    ~SegmentFence();

    /// Waits for the running changes, and rejects all lower epochs from then on. Returns the highest epoch so far, which is above
    /// the argument if the caller is rejected. A disk that cannot store the epoch can be read, but accepts no change until it can.
    std::int64_t raise(std::int64_t epoch);

    /// Call it before a read. Throws FencedError for a replaced extent manager, whose table may lead to outdated data.
    void checkEpoch(const FencingToken &token) const;

    /// Runs a write, a step of a copy or a deletion on this thread. Throws FencedError instead if a request with a newer token has
    /// arrived for the segment, and std::system_error if a new epoch cannot be stored. Requests may share a token.
    ///
    /// The changes of a segment run one at a time, so read the whole request first: a frozen sender must not block its successor.
    /// `apply` may throw, and must not call this fence.
    void change(const FencingToken &token, Tier::Value tier, std::uint64_t extent, const std::function<void()> &apply);

private:
    struct State;
    std::unique_ptr<State> state_;
};

}  // namespace stowage

#endif
