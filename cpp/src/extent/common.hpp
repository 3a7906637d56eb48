#pragma once

#include <stowage/extent_protocol.hpp>

#include <algorithm>
#include <utility>

namespace stowage {

using Time = ExtentProtocol::Time;
using Settings = ExtentProtocol::Context;

template <typename Callback, typename... Arguments>
void tell(const Callback &callback, const Arguments &...arguments) {
    if (callback) {
        callback(arguments...);
    }
}

/// The finalizer of SplitMix64.
inline std::uint64_t mix(std::uint64_t word) {
    word = (word ^ word >> 30) * 0xBF58476D1CE4E5B9;
    word = (word ^ word >> 27) * 0x94D049BB133111EB;
    return word ^ word >> 31;
}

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
