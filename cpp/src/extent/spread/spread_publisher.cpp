#include "spread_publisher.hpp"

namespace stowage {
namespace {

constexpr std::chrono::seconds kChangedInterval{2};
constexpr std::chrono::seconds kUnchangedInterval{30};

/// A report's version, places and checks, and for each count whether it is zero.
std::vector<std::uint64_t> outlineOf(const SpreadReport &report) {
    std::vector<std::uint64_t> outline{static_cast<std::uint64_t>(report.safetyVersion)};
    const auto addCounts = [&](auto... counts) { (outline.push_back(counts != 0 ? 1 : 0), ...); };
    for (const SpreadReport::Row &row : report.rows) {
        outline.insert(outline.end(), {row.pool, row.tier});
        for (const auto &extents : row.survival) {
            addCounts(extents[0], extents[1], extents[2], extents[3]);
        }
        addCounts(row.unreadable, row.degraded, row.spread.waiting, row.spread.refused, row.movesDone, row.rebuilds, row.local,
                  row.remote, row.locality.waiting, row.locality.refused, row.tiering.sinksRefused, row.tiering.pinsRefused,
                  row.ruleUnmet);
    }
    for (const SpreadReport::Answer &answer : report.answers) {
        outline.insert(outline.end(), {static_cast<std::uint64_t>(answer.check), answer.example});
        addCounts(answer.unreadable, answer.unverified, answer.lastCopy, answer.unwritable);
    }
    return outline;
}

}  // namespace

void SpreadPublisher::needsRecover(bool isNeeded) { changes_ += std::exchange(needsRecover_, isNeeded) != isNeeded ? 1 : 0; }

void SpreadPublisher::tieringBacklog(std::uint32_t pool, const SpreadReport::TieringBacklog &backlog) {
    changes_ += std::exchange(backlogs_[pool], backlog) == backlog ? 0 : 1;
    if (backlog == SpreadReport::TieringBacklog{}) {
        backlogs_.erase(pool);
    }
}

void SpreadPublisher::onDisconnected() {
    awaited_.request = 0;
    sentOutline_.clear();
}

bool SpreadPublisher::onReply(const reply::Verdict &verdict) {
    if (!awaited_.is(verdict.request)) {
        return false;
    }
    awaited_.request = 0;
    if (verdict.result != ResultCode::OK) {
        sentRevision_ = -1;
    }
    return true;
}

int SpreadPublisher::poll(const SpreadMonitor &monitor, Time now) {
    const SpreadCensus *const census = monitor.census();
    if (census == nullptr || awaited_.mayStillCome(now, settings_)) {
        return 0;
    }
    const std::int64_t revision = monitor.revision() + queue_.rebuilds().revision + changes_;
    const bool isDue =
        awaited_.request != 0 || now - awaited_.sent >= (revision == sentRevision_ ? kUnchangedInterval : kChangedInterval);
    if (!isDue && revision == seenRevision_) {
        return 0;
    }
    const SpreadReport report = reportOf(monitor, *census);
    std::vector<std::uint64_t> outline = outlineOf(report);
    if (!isDue && outline == sentOutline_) {
        seenRevision_ = revision;
        return 0;
    }
    const Offer offer = outbox_.reportSpread(report);
    if (!offer) {
        return 0;
    }
    awaited_ = {offer.request, now};
    sentRevision_ = seenRevision_ = revision;
    sentOutline_ = std::move(outline);
    return 1;
}

SpreadReport SpreadPublisher::reportOf(const SpreadMonitor &monitor, const SpreadCensus &census) const {
    SpreadReport report{census.view().safetyVersion(), {}, census.answers()};
    std::vector<SpreadReport::Row> &rows = report.rows;
    std::copy_if(census.rows().begin(), census.rows().end(), std::back_inserter(rows),
                 [](const SpreadReport::Row &row) { return row.extents > 0; });
    for (const auto &backlog : backlogs_) {
        const auto found = std::find_if(rows.begin(), rows.end(), [&](const SpreadReport::Row &row) {
            return row.pool == backlog.first && row.tier == Tier::PERFORMANCE;
        });
        // A refused pin needs the row even if no extent is in that tier.
        (found != rows.end() ? *found : rows.emplace_back(SpreadReport::Row{backlog.first, Tier::PERFORMANCE})).tiering =
            backlog.second;
    }
    for (SpreadReport::Row &row : rows) {
        row.movesDone = picker_.movedForSpread(row.pool, row.tier);
        row.rebuilds = rebuilds(monitor, row);
        row.rule = census.view().ruleDomains(row.pool).rule;
    }
    return report;
}

/// An application that runs its own rebuilds names no pool, so they count in each.
int SpreadPublisher::rebuilds(const SpreadMonitor &monitor, const SpreadReport::Row &row) const {
    if (needsRecover_ && queue_.missing().slotsNeeded == 0) {
        return 1;
    }
    int sum = 0;
    for (const auto &[source, count] : queue_.rebuilds().bySource[row.tier]) {
        const ChunkLocation *const chunk = monitor.chunk(source);
        sum += chunk != nullptr && chunk->domains[level::kPool] == row.pool ? count : 0;
    }
    return sum;
}

}  // namespace stowage
