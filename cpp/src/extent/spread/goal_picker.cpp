#include "goal_picker.hpp"

namespace stowage {
namespace {

constexpr int kWaitingGoalMoves = 64;

/// After so many refusals in a row, the other marked extents wait for the next retry.
constexpr int kMaxGoalRefusals = 256;

constexpr int kPicksPerPoll = 256;
constexpr std::chrono::milliseconds kPassPause{100};
constexpr std::chrono::seconds kFirstRetry{1};
constexpr std::chrono::seconds kLongestRetry{60};
constexpr std::chrono::seconds kFirstSuspension{1};

/// A full pool suspends locality for as long as it stays full, so the server is asked less often.
constexpr std::chrono::seconds kLongestLocalitySuspension{16};

}  // namespace

GoalPicker::GoalPicker(MoveGoal::Value goal, const Settings &settings, SpreadMonitor &monitor, RepositionQueue &queue,
                       std::function<bool(std::uint64_t)> isPickedByAny)
    : goal_(goal),
      settings_(settings),
      monitor_(monitor),
      queue_(queue),
      isPickedByAny_(std::move(isPickedByAny)),
      retryPause_(kFirstRetry) {}

int GoalPicker::poll(Time now, std::int64_t extentBytes) {
    now_ = now;
    const SpreadCensus *const census = monitor_.census();
    if (census == nullptr || census->backlog(goal_).extents == 0) {
        isRepairing_ &= census == nullptr;
        return 0;
    }
    if (!std::exchange(isRepairing_, true)) {
        moved_.clear();
        suspensions_.clear();
        resumeAt_ = now;
    }
    if (std::exchange(scan_, monitor_.scans()) != monitor_.scans()) {
        // The chunks have changed, so a refusal may not hold any more.
        retryPause_ = kFirstRetry;
        retryAt_ = now;
    }
    int looks = 0;
    for (int work = 0; now >= resumeAt_ && waiting_ < kWaitingGoalMoves && looks < kPicksPerPoll && work < SpreadCensus::kSlice;) {
        if (!nextAttempts_.empty()) {
            const Attempt next = nextAttempts_.front();
            nextAttempts_.pop_front();
            pick(*census, next, extentBytes);
            looks++;
        } else if (!candidates_.empty()) {
            const std::uint64_t extent = candidates_.back();
            candidates_.pop_back();
            pick(*census, {extent, 0}, extentBytes);
            looks++;
        } else if (bucketsLeft_ > 0) {
            bucketsLeft_--;
            bucket_ = (bucket_ + 1) % ExtentRecords::kBuckets;
            work += collect(*census);
        } else {
            beginPass(*census);
        }
    }
    return looks;
}

/// The pass starts after a pause.
void GoalPicker::beginPass(const SpreadCensus &census) {
    resumeAt_ = now_ + kPassPause;
    isRetrying_ = now_ >= retryAt_;
    const auto hasWork = [this](const SpreadReport::Row &row) {
        const SpreadReport::Moves &moves = goal_ == MoveGoal::SPREAD ? row.spread : row.locality;
        return moves.waiting + (isRetrying_ ? moves.refused : 0) > 0 && !isSuspended({row.pool, row.tier});
    };
    bucketsLeft_ = std::any_of(census.rows().begin(), census.rows().end(), hasWork) ? ExtentRecords::kBuckets : 0;
    if (isRetrying_) {
        refusals_ = 0;
        retryAt_ = now_ + retryPause_;
        retryPause_ = std::min(kLongestRetry, 2 * retryPause_);
    }
}

/// Finds the candidates of the current bucket, and returns the work done.
int GoalPicker::collect(const SpreadCensus &census) {
    if (isRetrying_ && refusals_ >= kMaxGoalRefusals) {
        // The next pass starts here, so that each marked extent has its turn.
        bucketsLeft_ = 0;
        return 0;
    }
    const SpreadReport::Moves &moves = census.backlog(goal_).byBucket[bucket_];
    if (moves.waiting + (isRetrying_ ? moves.refused : 0) == 0) {
        return 0;
    }
    int work = 0;
    monitor_.index().forEach(bucket_, [&](ExtentRecord record) {
        work += SpreadCensus::cost(record);
        const ExtentSpread extent(census.view(), record);
        if ((isRetrying_ || !SpreadCensus::isRefused(goal_, record, extent)) && mayMoveNow(census, extent) &&
            census.wantsMove(goal_, record, extent)) {
            candidates_.push_back(record.id());
        }
    });
    return work;
}

void GoalPicker::pick(const SpreadCensus &census, Attempt attempt, std::int64_t extentBytes) {
    const ExtentRecord record = monitor_.index().find(attempt.extent);
    if (!record || isPickedByAny_(attempt.extent)) {
        return;
    }
    const ExtentSpread extent(census.view(), record);
    const Place place{extent.pool(), extent.tier()};
    if (!census.wantsMove(goal_, record, extent) || !mayMoveNow(census, extent)) {
        return;
    }
    const std::uint32_t source = goal_ == MoveGoal::SPREAD
                                     ? extent.spreadMove(attempt.number)
                                     : extent.localityMove([&](std::uint32_t chunk) { return monitor_.fill(chunk, extent.tier()); });
    std::optional<Reposition> move = source == 0 ? std::nullopt : settings_.movable(attempt.extent, source);
    if (!move) {
        refuse(attempt.extent);
        return;
    }
    move->kind = Reposition::Kind::Move;
    move->goal = goal_;
    move->extent = attempt.extent;
    move->replace = source;
    const std::int64_t bytes = nominalBytes(*move, extentBytes);
    picks_[attempt.extent] = {queue_.add(std::move(*move), false), attempt.number, place, bytes, false};
    monitor_.addToFill(source, extent.tier(), -bytes);
    waiting_++;
    if (const auto last = suspensions_.find(place); last != suspensions_.end()) {
        const auto pause = goal_ == MoveGoal::SPREAD ? kFirstSuspension : std::min(kLongestLocalitySuspension, 2 * last->second.pause);
        last->second = {now_ + pause, pause};
    }
}

void GoalPicker::withdraw(std::uint64_t extent) {
    if (const auto found = picks_.find(extent); found != picks_.end()) {
        found->second.isWithdrawn = true;
        queue_.withdraw(found->second.ticket);
    }
}

void GoalPicker::onFate(const Reposition &reposition, RepositionQueue::Fate fate, std::uint32_t destination) {
    const auto found = picks_.find(reposition.extent);
    if (found == picks_.end() || found->second.ticket != reposition.ticket) {
        return;
    }
    const Move move = found->second;
    if (fate == RepositionQueue::Fate::Granted) {
        waiting_--;
        suspensions_.erase(move.place);
        return;
    }
    picks_.erase(found);
    const bool hasMoved = fate == RepositionQueue::Fate::Succeeded;
    monitor_.addToFill(hasMoved ? destination : reposition.replace, move.place.second, move.bytes);
    if (hasMoved) {
        moved_[move.place]++;
        refusals_ = 0;
        retryPause_ = kFirstRetry;
    } else if (fate == RepositionQueue::Fate::Failed) {
        refuse(reposition.extent);
    } else {
        onDropped(reposition, move);
    }
}

void GoalPicker::onDropped(const Reposition &reposition, const Move &move) {
    waiting_--;
    if (reposition.reason == (goal_ == MoveGoal::SPREAD ? Reason::SPREAD_REPAIR_SUSPENDED : Reason::LOCALITY_SUSPENDED)) {
        suspensions_.try_emplace(move.place, Suspension{now_ + kFirstSuspension, kFirstSuspension});
    } else if (!move.isWithdrawn) {
        suspensions_.erase(move.place);
        if (reposition.reason == Reason::SPREAD_NOT_IMPROVED) {
            nextAttempts_.push_back({reposition.extent, move.attempt + 1});
        } else {
            refuse(reposition.extent);
        }
    }
}

void GoalPicker::refuse(std::uint64_t extent) {
    refusals_++;
    const ExtentRecord record = monitor_.index().find(extent);
    const SpreadCensus *const census = monitor_.census();
    if (goal_ != MoveGoal::SPREAD) {
        monitor_.index().changeShape(extent, ExtentRecord::kLocalityRefused, ExtentRecord::kLocalityRefused);
    } else if (record && census != nullptr) {
        const std::uint32_t mark = ExtentSpread(census->view(), record).refusalMark();
        monitor_.index().changeShape(extent, ExtentRecord::kMarkMask, mark << ExtentRecord::kMarkShift);
    }
}

bool GoalPicker::mayMoveNow(const SpreadCensus &census, const ExtentSpread &extent) const {
    return !isSuspended({extent.pool(), extent.tier()}) && (goal_ != MoveGoal::SPREAD || !census.yieldsToRule(extent));
}

bool GoalPicker::isSuspended(Place place) const {
    const auto found = suspensions_.find(place);
    return found != suspensions_.end() && now_ < found->second.until;
}

int GoalPicker::moved(std::uint32_t pool, Tier::Value tier) const {
    const auto found = moved_.find({pool, tier});
    return found == moved_.end() ? 0 : found->second;
}

}  // namespace stowage
