#pragma once

#include "reports.hpp"
#include "reposition_queue.hpp"
#include "spread/goal_picker.hpp"

namespace stowage {

/// Picks the segments that balance moves, and queues them: a few of each chunk at a time, and one of an extent. A segment that is
/// refused gives its turn to another; each is tried once a plan, and each plan tries them in another order. One that was moved
/// stays where it is while the run lasts, and replicas on their attached node are tried last.
///
/// With a SpreadMonitor it first picks the moves for spread, then those for locality.
class MovePicker {
public:
    MovePicker(const Settings &settings, RepositionQueue &queue, Reports &reports);

    void repairSpread(SpreadMonitor &monitor);
    [[nodiscard]] int movedForSpread(std::uint32_t pool, Tier::Value tier) const;

    /// What is left of the plan before is void.
    void onPlan(std::int64_t plan);
    void onMoves(const reply::Move &move);
    void withdraw(std::uint64_t extent);

    int poll(Time now, std::int64_t extentBytes);

private:
    /// What should leave a tier of a chunk in one plan.
    struct Share {
        std::uint32_t chunk = 0;
        Tier::Value tier = Tier::CAPACITY;
        std::int64_t leftBytes = 0;
        std::optional<std::vector<std::uint64_t>> untried;  ///< Extents; listed when they are needed.
        std::vector<std::uint64_t> local;                   ///< Local replicas that the first round has passed over.
        bool isSecondRound = false;
        int waiting = 0;
        int refusals = 0;
        int failures = 0;
        bool isClosed = false;
        bool isDue = false;

        [[nodiscard]] bool wantsMore() const;
    };

    /// A move that waits or runs. It may outlast its plan.
    struct Pick {
        std::shared_ptr<Share> share;
        std::uint64_t ticket;
        std::int64_t bytes;
    };

    int pickForBalance(std::int64_t extentBytes);
    [[nodiscard]] bool isPicked(std::uint64_t extent) const;
    void onFate(const Reposition &move, RepositionQueue::Fate fate, std::uint32_t destination);
    std::uint64_t draw(Share &share) const;
    void pick(const std::shared_ptr<Share> &share, std::uint64_t extent, std::int64_t extentBytes);
    void schedule(const std::shared_ptr<Share> &share);

    const Settings &settings_;
    RepositionQueue &queue_;
    Reports &reports_;
    std::map<std::pair<std::uint32_t, Tier::Value>, std::shared_ptr<Share>> shares_;
    std::deque<std::shared_ptr<Share>> due_;
    std::map<std::uint64_t, Pick> picks_;                      ///< By extent.
    std::set<std::pair<std::uint64_t, std::uint32_t>> moved_;  ///< Extents, and where this run has put a segment of theirs.
    std::int64_t plan_ = 0;
    int idlePlans_ = 0;
    bool isReportDue_ = false;
    const SpreadMonitor *monitor_ = nullptr;
    std::deque<GoalPicker> goals_;  ///< Spread, then locality; none without a monitor.
};

}  // namespace stowage
