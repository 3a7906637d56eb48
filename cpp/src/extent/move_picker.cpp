#include "move_picker.hpp"

namespace stowage {
namespace {

/// Moves off one chunk that wait for their turn.
constexpr int kWaitingMoves = 4;

/// After so many refusals in a row a chunk rests until the next plan.
constexpr int kMaxRefusals = 32;

/// The same of copies that fail: each costs I/O, and keeps space until the next report.
constexpr int kMaxFailures = 4;

/// The server does not tell when a run ends: after so many plans in which nothing was picked or under way.
constexpr int kIdlePlans = 10;

constexpr int kLooksPerPoll = 32;

}  // namespace

bool MovePicker::Share::wantsMore() const {
    return !isClosed && leftBytes > 0 && (!untried || !untried->empty()) && waiting < kWaitingMoves;
}

MovePicker::MovePicker(const Settings &settings, RepositionQueue &queue, Reports &reports)
    : settings_(settings), queue_(queue), reports_(reports) {
    queue.onMove = [this](const Reposition &move, RepositionQueue::Fate fate, std::uint32_t to) {
        onFate(move, fate, to);
        for (GoalPicker &goal : goals_) {
            goal.onFate(move, fate, to);
        }
    };
}

void MovePicker::repairSpread(SpreadMonitor &monitor) {
    monitor_ = &monitor;
    for (const MoveGoal::Value goal : {MoveGoal::SPREAD, MoveGoal::LOCALITY}) {
        goals_.emplace_back(goal, settings_, monitor, queue_, [this](std::uint64_t extent) { return isPicked(extent); });
    }
}

int MovePicker::movedForSpread(std::uint32_t pool, Tier::Value tier) const {
    return goals_.empty() ? 0 : goals_.front().moved(pool, tier);
}

bool MovePicker::isPicked(std::uint64_t extent) const {
    return picks_.count(extent) != 0 ||
           std::any_of(goals_.begin(), goals_.end(), [&](const GoalPicker &goal) { return goal.isPicked(extent); });
}

void MovePicker::onPlan(std::int64_t plan) {
    plan_ = plan;
    idlePlans_ = picks_.empty() ? std::min(kIdlePlans, idlePlans_ + 1) : 0;
    if (idlePlans_ == kIdlePlans) {
        moved_.clear();
    }
    for (const auto &each : std::exchange(shares_, {})) {
        each.second->isClosed = true;
    }
    for (const auto &each : std::map(picks_)) {
        queue_.withdraw(each.second.ticket);
    }
}

void MovePicker::onMoves(const reply::Move &move) {
    std::shared_ptr<Share> &share = shares_[{move.chunk, move.tier}];
    if (!share) {
        share = std::make_shared<Share>();
        share->chunk = move.chunk;
        share->tier = move.tier;
    }
    // No chunk has so much, and the bound keeps the sum from overflowing.
    constexpr std::int64_t kMaxShareBytes = std::int64_t{1} << 61;
    share->leftBytes = std::min(share->leftBytes + std::clamp<std::int64_t>(move.bytes, 0, kMaxShareBytes), kMaxShareBytes);
    schedule(share);
}

void MovePicker::withdraw(std::uint64_t extent) {
    if (const auto found = picks_.find(extent); found != picks_.end()) {
        queue_.withdraw(found->second.ticket);
    }
    for (GoalPicker &goal : goals_) {
        goal.withdraw(extent);
    }
}

int MovePicker::poll(Time now, std::int64_t extentBytes) {
    int work = 0;
    for (GoalPicker &goal : goals_) {
        work += goal.poll(now, extentBytes);
    }
    return work + pickForBalance(extentBytes);
}

/// Lists one chunk at most: the walk over its extents may be long.
int MovePicker::pickForBalance(std::int64_t extentBytes) {
    int looks = 0;
    for (bool hasListed = false; !due_.empty() && looks < kLooksPerPoll; looks++) {
        const std::shared_ptr<Share> share = due_.front();
        if (!share->wantsMore()) {
            share->isDue = false;
            due_.pop_front();
        } else if (share->untried) {
            pick(share, draw(*share), extentBytes);
            if (share->untried->empty() && !std::exchange(share->isSecondRound, true)) {
                share->untried = std::move(share->local);
            }
        } else if (std::exchange(hasListed, true)) {
            break;
        } else {
            share->untried = settings_.extentsOn(share->chunk);
        }
    }
    if (isReportDue_ && picks_.empty() && due_.empty()) {
        // Until it is reported, a thin segment counts twice where it has arrived. The next plan should not see that.
        isReportDue_ = false;
        reports_.want();
    }
    return looks;
}

/// One step of a Fisher-Yates shuffle, the same as in Java.
std::uint64_t MovePicker::draw(Share &share) const {
    std::vector<std::uint64_t> &extents = *share.untried;
    const std::uint64_t seed = std::uint64_t{hashOf(static_cast<std::uint64_t>(plan_)) + share.chunk} << 32 | extents.size();
    const std::size_t index = indexByHash(seed, static_cast<std::int64_t>(extents.size()));
    const std::uint64_t extent = std::exchange(extents[index], extents.back());
    extents.pop_back();
    return extent;
}

void MovePicker::pick(const std::shared_ptr<Share> &share, std::uint64_t extent, std::int64_t extentBytes) {
    if (isPicked(extent) || moved_.count({extent, share->chunk}) != 0) {
        return;
    }
    if (!share->isSecondRound && monitor_ != nullptr && monitor_->isLocal(extent, share->chunk)) {
        share->local.push_back(extent);
        return;
    }
    std::optional<Reposition> move = settings_.movable(extent, share->chunk);
    if (!move || move->spaceClass.tier != share->tier) {
        return;
    }
    const std::int64_t bytes = nominalBytes(*move, extentBytes);
    if (bytes / 2 > share->leftBytes) {
        // Moving it would miss the share by more than leaving it.
        return;
    }
    move->kind = Reposition::Kind::Balance;
    move->goal = MoveGoal::NONE;
    move->extent = extent;
    move->replace = share->chunk;
    picks_[extent] = {share, queue_.add(std::move(*move), false), bytes};
    share->leftBytes -= bytes;
    share->waiting++;
    idlePlans_ = 0;
}

void MovePicker::onFate(const Reposition &move, RepositionQueue::Fate fate, std::uint32_t destination) {
    const auto found = picks_.find(move.extent);
    if (found == picks_.end() || found->second.ticket != move.ticket) {
        return;
    }
    const auto [share, ticket, bytes] = found->second;
    if (fate != RepositionQueue::Fate::Granted) {
        picks_.erase(found);
    }
    switch (fate) {
        case RepositionQueue::Fate::Granted:
            share->waiting--;
            share->refusals = 0;
            schedule(share);
            break;
        case RepositionQueue::Fate::Succeeded:
            share->failures = 0;
            isReportDue_ |= move.spaceClass.provision == Provision::THIN;
            moved_.emplace(move.extent, destination);
            break;
        // The server has counted its bytes all the same.
        case RepositionQueue::Fate::Failed: share->isClosed |= ++share->failures >= kMaxFailures; break;
        case RepositionQueue::Fate::Dropped:
            share->waiting--;
            share->leftBytes += bytes;
            share->isClosed |= move.reason == Reason::NOTHING_TO_BALANCE ||
                               (move.reason == Reason::REPLICA_IS_LOCAL && share->isSecondRound) || ++share->refusals >= kMaxRefusals;
            schedule(share);
            break;
    }
}

void MovePicker::schedule(const std::shared_ptr<Share> &share) {
    if (!share->isDue && share->wantsMore()) {
        share->isDue = true;
        due_.push_back(share);
    }
}

}  // namespace stowage
