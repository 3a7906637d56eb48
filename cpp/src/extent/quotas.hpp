#pragma once

#include "common.hpp"
#include "outbox.hpp"
#include "replies.hpp"

namespace stowage {

/// How many sinks of each lease owner, and how many elevates, may run. What runs is told with the heartbeats, and what may run
/// comes back. An allowance holds for a session, and is taken only if it is newer than the one at hand, so one that is late does no
/// harm. For the same reason no chunk is ever forgotten.
class Quotas {
public:
    explicit Quotas(const Settings &settings) : settings_(settings) {}

    bool tryAcquire(CommandKind::Value kind, std::uint32_t chunk);
    void release(CommandKind::Value kind, std::uint32_t chunk);
    void want(CommandKind::Value kind, std::uint32_t chunk, std::size_t commands);
    void preload(CommandKind::Value kind, std::uint32_t chunk, int commands);

    /// The server may have lost its state, so what it has allowed holds no longer.
    void onConnected();
    void onAllowed(const reply::Allowance &allowance);

    /// The server was not heard for the session time: nothing may begin.
    void suspend() { isSuspended_ = true; }

    /// It is heard again. What it had allowed may have expired, so that is given back, and what runs is told anew.
    void resume();

    /// For a beat: what the server has not heard, and what waits for its answer. The rest has its turn next time.
    std::vector<Quota> news(std::size_t most);
    void onBeatSent() { isUrgent_ = false; }
    void onBeatAnswered();

    [[nodiscard]] bool isAnyRunning() const { return running_ > 0; }

    /// Whether somebody waits for the news, so that the beat should not wait for its time.
    [[nodiscard]] bool isUrgent() const { return isUrgent_; }

private:
    enum class Told { Heard, NotYet, UnderWay };

    struct Entry : Quota {
        Told told = Told::Heard;
    };

    Entry &entry(CommandKind::Value kind, std::uint32_t chunk);

    const Settings &settings_;
    std::vector<Entry> entries_;
    std::map<std::uint64_t, std::size_t> indexes_;
    std::size_t lastLookedAt_ = 0;
    int running_ = 0;
    bool isUrgent_ = false;
    bool isSuspended_ = false;
};

}  // namespace stowage
