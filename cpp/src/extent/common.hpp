#pragma once

#include "../tell.hpp"

#include <stowage/extent_protocol.hpp>

#include <algorithm>
#include <utility>

namespace stowage {

using Time = ExtentProtocol::Time;
using Settings = ExtentProtocol::Context;

/// The finalizer of SplitMix64.
inline std::uint64_t mix(std::uint64_t word) {
    word = (word ^ word >> 30) * 0xBF58476D1CE4E5B9;
    word = (word ^ word >> 27) * 0x94D049BB133111EB;
    return word ^ word >> 31;
}

/// Agrona's hash of a long, so that choices are the same as in Java.
inline std::uint32_t hashOf(std::uint64_t value) { return static_cast<std::uint32_t>(mix(value) ^ mix(value) >> 32); }

/// From 0 to count - 1.
inline std::size_t indexByHash(std::uint64_t value, std::int64_t count) {
    return static_cast<std::size_t>((static_cast<std::int32_t>(hashOf(value)) % count + count) % count);
}

inline std::int64_t nominalBytes(const Reposition &segment, std::int64_t extentBytes) {
    return segment.segmentBytes != 0 ? segment.segmentBytes : extentBytes / std::max<int>(1, segment.resiliency.dataShards);
}

/// After it, a page of a listing is requested again.
constexpr std::chrono::seconds kPageTimeout{5};

/// The pause before what has failed is tried again: twice as long each time.
class Backoff {
public:
    explicit Backoff(const Settings &settings) : settings_(settings), delay_(settings.retryDelay) {}

    void onFailure(Time now) {
        notBefore_ = now + delay_;
        delay_ = std::min(delay_ * 2, settings_.maxRetryDelay);
    }
    void onSuccess() { delay_ = settings_.retryDelay; }
    void endPause() { notBefore_ = Time::min(); }
    [[nodiscard]] bool isPausing(Time now) const { return now < notBefore_; }

private:
    const Settings &settings_;
    std::chrono::nanoseconds delay_;
    Time notBefore_ = Time::min();
};

/// A message of which one at a time waits for its reply.
struct Awaited {
    std::int64_t request = 0;  ///< 0: none does.
    Time sent;

    [[nodiscard]] bool is(std::int64_t id) const { return request != 0 && request == id; }
    [[nodiscard]] bool mayStillCome(Time now, const Settings &settings) const {
        return request != 0 && now < sent + settings.requestTimeout;
    }
};

}  // namespace stowage
