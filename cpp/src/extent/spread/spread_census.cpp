#include "spread_census.hpp"

#include <algorithm>

namespace stowage {

int SpreadCensus::cost(ExtentRecord record) {
    const int width = std::max(3, record.width());
    return width * width;
}

bool SpreadCensus::scan() {
    for (int work = 0; work < kSlice && scanned_ < ExtentRecords::kBuckets;) {
        const std::size_t bucket = scanned_++;
        index_.forEach(bucket, [&](ExtentRecord record) {
            count(bucket, record, 1);
            work += cost(record);
        });
    }
    return scanned_ == ExtentRecords::kBuckets;
}

void SpreadCensus::count(std::size_t bucket, ExtentRecord record, int sign) {
    if (bucket >= scanned_) {
        return;
    }
    const ExtentSpread extent(view_, record);
    SpreadReport::Row &counts = row(extent.pool(), extent.tier());
    counts.extents += sign;
    for (int at = 0; at < level::kCount; at++) {
        counts.survival[at][extent.survives(at)] += sign;
    }
    counts.unreadable += extent.isReadable() ? 0 : sign;
    counts.degraded += extent.isDegraded() ? sign : 0;
    counts.ruleUnmet += extent.meetsRule() ? 0 : sign;
    counts.local += extent.isLocal() ? sign : 0;
    counts.remote += extent.isRemote() ? sign : 0;
    const auto countMove = [&](MoveGoal::Value goal, SpreadReport::Moves &ofRow, Backlog &ofGoal) {
        if (wantsMove(goal, record, extent)) {
            const bool refused = isRefused(goal, record, extent);
            const auto counter = refused ? &SpreadReport::Moves::refused : &SpreadReport::Moves::waiting;
            counts.ruleWaiting += goal == MoveGoal::SPREAD && !refused && !extent.meetsRule() ? sign : 0;
            ofRow.*counter += sign;
            ofGoal.byBucket[bucket].*counter += sign;
            ofGoal.extents += sign;
        }
    };
    countMove(MoveGoal::SPREAD, counts.spread, spread_);
    countMove(MoveGoal::LOCALITY, counts.locality, locality_);
    const unsigned checks = extent.stopping();
    for (int check = 0; check < kChecks; check++) {
        if ((checks >> check & 1) != 0) {
            answer(check, extent, index_.writeMargin(record), sign);
        }
    }
}

bool SpreadCensus::wantsMove(MoveGoal::Value goal, ExtentRecord record, const ExtentSpread &extent) const {
    if (goal == MoveGoal::SPREAD) {
        return extent.spreadMove() != 0;
    }
    return extent.isRemote() && record.has(ExtentRecord::kMayFollow) && extent.isAtRest() &&
           (isRefused(MoveGoal::SPREAD, record, extent) || extent.spreadMove() == 0);
}

bool SpreadCensus::isRefused(MoveGoal::Value goal, ExtentRecord record, const ExtentSpread &extent) {
    return goal == MoveGoal::SPREAD ? record.mark() == extent.refusalMark() : record.has(ExtentRecord::kLocalityRefused);
}

bool SpreadCensus::yieldsToRule(const ExtentSpread &extent) const {
    return extent.meetsRule() && std::any_of(rows_.begin(), rows_.end(), [&](const SpreadReport::Row &each) {
               return each.pool == extent.pool() && each.tier == extent.tier() && each.ruleWaiting > 0;
           });
}

bool SpreadCensus::lacksExample() const {
    return std::any_of(answers_.begin(), answers_.end(), [](const Answer &each) { return each.unreadable > 0 && !each.hasExample; });
}

std::vector<SpreadReport::Answer> SpreadCensus::answers() const {
    std::vector<SpreadReport::Answer> all;
    for (int check = 0; check < kChecks; check++) {
        if ((view_.checks() >> check & 1) != 0) {
            const Answer &each = answers_[check];
            all.push_back({check, each.unreadable, each.unverified, each.lastCopy, each.unwritable, each.unreadable > 0 ? each.example : 0});
        }
    }
    return all;
}

SpreadReport::Row &SpreadCensus::row(std::uint32_t pool, Tier::Value tier) {
    for (SpreadReport::Row &each : rows_) {
        if (each.pool == pool && each.tier == tier) {
            return each;
        }
    }
    return rows_.emplace_back(SpreadReport::Row{pool, tier});
}

void SpreadCensus::answer(int check, const ExtentSpread &extent, int writeMargin, int sign) {
    Answer &counts = answers_[check];
    const int spare = extent.spareAfterStop(check, false);
    if (spare < 0) {
        counts.unreadable += sign;
        if (sign > 0 && !counts.hasExample) {
            counts.example = extent.id();
        }
        counts.hasExample = sign > 0 || (counts.hasExample && counts.example != extent.id());
        return;
    }
    const bool isWritable = spare >= writeMargin;
    counts.unwritable += isWritable ? 0 : sign;
    if (extent.spareAfterStop(check, true) < (isWritable ? writeMargin : 0)) {
        counts.unverified += sign;
    } else if (spare == 0) {
        counts.lastCopy += sign;
    }
}

}  // namespace stowage
