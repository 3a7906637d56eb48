#ifndef STOWAGE_SPREAD_CENSUS_HPP
#define STOWAGE_SPREAD_CENSUS_HPP

#include "extent_spread.hpp"
#include "spread_report.hpp"

namespace stowage {

/// The counts over all extents of an index, for one FleetView. It scans the buckets in slices. A change in a bucket that it has
/// passed is applied to the counts at once, so they stay exact during the scan and after it.
class SpreadCensus {
public:
    /// The work of one slice, in pairs of segments: 1,024 extents of three.
    static constexpr int kSlice = 1'024 * 9;

    /// The extents that need a move for one goal. They are counted by bucket, so that a picker can skip the other buckets.
    struct Backlog {
        std::vector<SpreadReport::Moves> byBucket{ExtentRecords::kBuckets};
        int extents = 0;
    };

    SpreadCensus(const ExtentRecords &index, FleetView view) : index_(index), view_(std::move(view)) {}

    /// What the evaluation of an extent counts towards a slice.
    static int cost(ExtentRecord record);

    /// Scans one slice; true once all buckets are scanned.
    bool scan();

    /// Adds an extent to the counts, or subtracts it, unless the scan has yet to reach it.
    void count(std::size_t bucket, ExtentRecord record, int sign);

    /// Locality waits for the extent's spread, unless that move was refused.
    [[nodiscard]] bool wantsMove(MoveGoal::Value goal, ExtentRecord record, const ExtentSpread &extent) const;
    [[nodiscard]] static bool isRefused(MoveGoal::Value goal, ExtentRecord record, const ExtentSpread &extent);

    /// Whether an extent must leave spread repair to others in its pool and tier, because it meets the survival rule and they do not.
    [[nodiscard]] bool yieldsToRule(const ExtentSpread &extent) const;

    /// Whether the example of an answer was repaired or deleted, so that only a new scan finds another.
    [[nodiscard]] bool lacksExample() const;

    [[nodiscard]] const FleetView &view() const { return view_; }
    [[nodiscard]] const std::vector<SpreadReport::Row> &rows() const { return rows_; }
    [[nodiscard]] const Backlog &backlog(MoveGoal::Value goal) const { return goal == MoveGoal::SPREAD ? spread_ : locality_; }

    /// One for each stop check of the view.
    [[nodiscard]] std::vector<SpreadReport::Answer> answers() const;

private:
    static constexpr int kChecks = 8;

    struct Answer : SpreadReport::Answer {
        bool hasExample = false;
    };

    SpreadReport::Row &row(std::uint32_t pool, Tier::Value tier);
    void answer(int check, const ExtentSpread &extent, int writeMargin, int sign);

    const ExtentRecords &index_;
    const FleetView view_;
    std::vector<SpreadReport::Row> rows_;
    std::array<Answer, kChecks> answers_{};
    Backlog spread_;
    Backlog locality_;
    std::size_t scanned_ = 0;
};

}  // namespace stowage

#endif
