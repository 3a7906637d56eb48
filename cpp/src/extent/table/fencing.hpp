#ifndef STOWAGE_FENCING_HPP
#define STOWAGE_FENCING_HPP

#include <cstdint>

#include "table_proof.hpp"

namespace stowage {

/// Issues fencing tokens. The epoch is a version that both the table and the server have stored, so a successor's is higher. If
/// both were restored, a disk may know a still higher one. The manager then skips past it, but only after the server has answered a
/// later heartbeat. A replaced manager gets no such answer.
class Fencing {
public:
    /// No manager can have issued a higher epoch, and skipping past it would use up the table's versions.
    static constexpr std::int64_t kMaxEpoch = std::numeric_limits<std::int64_t>::max() / 2;

    /// False while there is no epoch, or a disk is known to reject it.
    [[nodiscard]] bool isReady() const { return epoch_ > highestOnDisks_; }
    [[nodiscard]] std::int64_t epoch() const { return epoch_; }
    FencingToken next() { return {epoch_, ++sequence_}; }

    void onDiskEpoch(std::int64_t diskEpoch) {
        if (diskEpoch > std::max(epoch_, highestOnDisks_)) {
            highestOnDisks_ = diskEpoch;
            confirmation_ = Confirmation::Needed;
        }
    }

    [[nodiscard]] bool needsHeartbeat() const { return confirmation_ != Confirmation::Done; }

    void onHeartbeatSent() {
        if (confirmation_ == Confirmation::Needed) {
            confirmation_ = Confirmation::Requested;
        }
    }

    /// The server has accepted the heartbeat that was sent last.
    void onHeartbeatAccepted() {
        if (confirmation_ == Confirmation::Requested) {
            confirmation_ = Confirmation::Done;
        }
    }

    void poll(TableProof &proof) {
        if (!isReady() && confirmation_ == Confirmation::Done) {
            epoch_ = std::max(epoch_, proof.recordedAbove(highestOnDisks_));
        }
    }

private:
    enum class Confirmation : std::uint8_t { Needed, Requested, Done };

    Confirmation confirmation_ = Confirmation::Done;
    std::int64_t highestOnDisks_ = 0;
    std::int64_t epoch_ = 0;
    std::int64_t sequence_ = 0;
};

}  // namespace stowage

#endif
