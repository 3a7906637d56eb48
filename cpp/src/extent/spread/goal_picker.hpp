#ifndef STOWAGE_GOAL_PICKER_HPP
#define STOWAGE_GOAL_PICKER_HPP

#include "../reposition_queue.hpp"
#include "spread_monitor.hpp"

namespace stowage {

/// Picks the moves for spread, or for locality. It passes over the buckets in which the census counts extents that need one, and
/// keeps a bounded number of moves in the queue. An extent whose move fails, or is refused for each of its segments, is marked. It
/// then delays neither the others nor balance, and is retried after a pause. Extents that do not meet the survival rule go first.
class GoalPicker {
public:
    GoalPicker(MoveGoal::Value goal, const Settings &settings, SpreadMonitor &monitor, RepositionQueue &queue,
               std::function<bool(std::uint64_t extent)> isPickedByAny);

    int poll(Time now, std::int64_t extentBytes);
    void withdraw(std::uint64_t extent);

    /// Ignores the moves of other pickers.
    void onFate(const Reposition &reposition, RepositionQueue::Fate fate, std::uint32_t destination);

    [[nodiscard]] bool isPicked(std::uint64_t extent) const { return picks_.count(extent) != 0; }

    /// Segments moved since the present repair began.
    [[nodiscard]] int moved(std::uint32_t pool, Tier::Value tier) const;

private:
    using Place = std::pair<std::uint32_t, Tier::Value>;  ///< A tier of a pool.

    /// Which of the segments of an extent is requested; see ExtentSpread::spreadMove().
    struct Attempt {
        std::uint64_t extent;
        int number;
    };

    /// The server grants no such moves in a place. After each pause, one move asks whether it does again.
    struct Suspension {
        Time until;
        std::chrono::seconds pause;
    };

    struct Move {
        std::uint64_t ticket;
        int attempt;
        Place place;
        std::int64_t bytes;
        bool isWithdrawn;
    };

    void beginPass(const SpreadCensus &census);
    int collect(const SpreadCensus &census);
    void pick(const SpreadCensus &census, Attempt attempt, std::int64_t extentBytes);
    void onDropped(const Reposition &reposition, const Move &move);
    void refuse(std::uint64_t extent);
    [[nodiscard]] bool mayMoveNow(const SpreadCensus &census, const ExtentSpread &extent) const;
    [[nodiscard]] bool isSuspended(Place place) const;

    const MoveGoal::Value goal_;
    const Settings &settings_;
    SpreadMonitor &monitor_;
    RepositionQueue &queue_;
    const std::function<bool(std::uint64_t)> isPickedByAny_;
    std::map<std::uint64_t, Move> picks_;    ///< By extent.
    std::vector<std::uint64_t> candidates_;  ///< The extents of the current bucket that need a move.
    std::deque<Attempt> nextAttempts_;       ///< One segment of these found no destination, so another has its turn.
    std::map<Place, int> moved_;
    std::map<Place, Suspension> suspensions_;

    std::int64_t scan_ = 0;  ///< Of the census that was used last.
    bool isRepairing_ = false;
    bool isRetrying_ = false;
    int waiting_ = 0;
    int refusals_ = 0;
    std::size_t bucket_ = 0;
    std::size_t bucketsLeft_ = 0;
    Time now_;
    Time resumeAt_;
    Time retryAt_;
    std::chrono::seconds retryPause_;
};

}  // namespace stowage

#endif
