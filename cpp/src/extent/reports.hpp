#pragma once

#include "common.hpp"
#include "outbox.hpp"
#include "replies.hpp"

#include <deque>

namespace stowage {

/// Brings the server's rows to what the ledger holds, by full reports and by deltas between them.
///
/// A report raises the version to x, waits until all requests of lower versions have ended and the deltas are sent, folds the
/// ledger, and sends that as report x, in fragments. One that fails is never repeated: the next has a higher version.
///
/// While *in step*, the ledger's base is what the server has once it has taken the report on its way, the deltas on their way and
/// those that wait. No delta is ever repeated, for it might count twice: after one that failed, or too many, none is sent until
/// the next report. Meanwhile the server counts too much, never too little.
class Reports {
public:
    Reports(const Settings &settings, Ledger &ledger, Outbox &outbox)
        : settings_(settings), ledger_(ledger), outbox_(outbox), backoff_(settings) {}

    /// Asks for a report. One under way does not count: it may have been raised too early.
    void want() { isWanted_ = true; }

    /// The server's rows are not known any more.
    void diverge();

    /// Opens a version above all that were used here, and above the floor.
    void raise();
    void raiseFloor(std::int64_t version) { floor_ = std::max(floor_, version); }

    /// Changes the ledger, and has that told where the server's rows hold the segment.
    void change(Delta::Kind kind, const Segment &segment, std::int64_t count);

    /// The server may hold a reservation that a report would settle.
    void onRequestSent() { requestsSent_++; }

    /// A session has opened with a server where this report is in force.
    void onConnected(std::int64_t version);
    void onDisconnected();

    /// False where it answers nothing that was sent here.
    bool onReply(const reply::Verdict &verdict, Time now);

    int expireDeltas(Time now);
    int sendDeltas(Time now);

    /// The next step of a report; the function tells whether a request below a version has not ended.
    int poll(Time now, const std::function<bool(std::int64_t)> &isAnyBelow);

    [[nodiscard]] bool isIdle() const { return state_ == State::Idle; }
    [[nodiscard]] bool isInStep() const { return isInStep_; }
    [[nodiscard]] bool isBusy() const { return !isIdle() || isDue() || !queue_.empty() || !deltasInFlight_.empty(); }

    /// Of the last report that is known to have taken effect.
    [[nodiscard]] std::int64_t acceptedVersion() const { return acceptedVersion_; }

private:
    enum class State { Idle, Waiting, Begin, Rows, End, AwaitReply };

    struct SentDelta {
        std::int64_t version;
        Time deadline;
    };

    [[nodiscard]] bool isDue() const { return isWanted_ || hasDiverged_; }
    [[nodiscard]] bool isFolded() const { return state_ >= State::Begin; }
    bool raiseIfDue(Time now);
    bool foldIfEnded(const std::function<bool(std::int64_t)> &isAnyBelow);
    bool sendFragment(Time now);
    void abort();
    void fail(const reply::Verdict &verdict, Time now);
    void endDelta(std::int64_t request, const reply::Verdict &verdict);

    const Settings &settings_;
    Ledger &ledger_;
    Outbox &outbox_;

    State state_ = State::Idle;
    bool isWanted_ = false;
    std::int64_t version_ = 0;
    std::int64_t floor_ = 0;
    std::int64_t acceptedVersion_ = 0;
    std::int64_t requestsSent_ = 0;
    std::int64_t effectsAtRaise_ = -1;
    std::optional<Time> intervalEnd_;
    Backoff backoff_;
    std::vector<Row> rows_;
    std::size_t rowsSent_ = 0;
    std::vector<std::int64_t> fragments_;  ///< Their correlation ids.
    Time deadline_;

    bool isInStep_ = false;
    bool hasDiverged_ = false;
    std::deque<Delta> queue_;
    std::map<std::int64_t, SentDelta> deltasInFlight_;
};

}  // namespace stowage
