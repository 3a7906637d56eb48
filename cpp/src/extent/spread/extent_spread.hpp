#ifndef STOWAGE_EXTENT_SPREAD_HPP
#define STOWAGE_EXTENT_SPREAD_HPP

#include "fleet_view.hpp"

namespace stowage {

/// Evaluates one extent: what it survives, and whether a move would spread it better or make it local. Its copies are its segments
/// that are current and reachable. Moves are named by the id of the source chunk; 0 means that there is none.
class ExtentSpread {
public:
    /// Larger numbers of losses are not distinguished.
    static constexpr int kMostLosses = 3;

    ExtentSpread(const FleetView &view, ExtentRecord record);

    [[nodiscard]] std::uint64_t id() const { return id_; }

    /// 0 if none of its chunks was listed.
    [[nodiscard]] std::uint32_t pool() const { return pool_; }
    [[nodiscard]] Tier::Value tier() const { return tier_; }
    [[nodiscard]] bool isLocal() const { return isLocal_; }
    [[nodiscard]] bool isRemote() const { return node_ != 0 && !isLocal_; }
    [[nodiscard]] bool isReadable() const { return count_ >= needed_; }
    [[nodiscard]] bool isDegraded() const { return count_ < width_; }

    /// Whether the current segments survive the loss that the pool's rule names. Unreachable ones count, and stale ones do not.
    [[nodiscard]] bool meetsRule() const { return meetsRule_; }

    /// What marks its record if a move to improve its spread is refused or fails.
    [[nodiscard]] std::uint16_t refusalMark() const { return meetsRule_ ? view_.refusalMark() : rule_->refusalMark; }

    /// Whether it is whole, and no rebuild or drain will change it. Other moves wait for that.
    [[nodiscard]] bool isAtRest() const;

    /// How many domains of a level it survives, if those with most of its copies fail at once.
    [[nodiscard]] int survives(int at) const;

    /// A bit for each stop check whose set has one of its copies. If it is unreadable, any segment counts.
    [[nodiscard]] unsigned stopping() const;

    /// Copies beyond the needed ones that stay in service if the set of a check stops; negative if it becomes unreadable.
    [[nodiscard]] int spareAfterStop(int check, bool onlyVerified) const;

    /// A move that improves the spread. Attempt 0 is the best one. Segments differ in their destinations, so a later attempt may
    /// find free space where an earlier one did not. A move towards the survival rule comes first.
    [[nodiscard]] std::uint32_t spreadMove(int attempt = 0) const;

    /// The fullest chunk whose replica could move to the attached node, and keep the spread and the zone's share.
    [[nodiscard]] std::uint32_t localityMove(const std::function<double(std::uint32_t chunk)> &fill) const;

private:
    static constexpr int kNone = -1;

    void group(int at);
    [[nodiscard]] int leftAfterWorstLoss(ExtentRecord record) const;
    [[nodiscard]] int zoneShare() const;
    [[nodiscard]] int copyForRule() const;
    [[nodiscard]] std::uint32_t moveApartFromRule(int attempt) const;
    [[nodiscard]] int bestCopy() const;
    [[nodiscard]] int mostCrowdedThatGains(int anchor, int at, int start, int known) const;
    [[nodiscard]] int firstAlike(int copy) const;
    [[nodiscard]] bool lacksZoneShare() const;
    [[nodiscard]] bool keepsSpread(int copy, const FleetView::Chunk &destination) const;
    [[nodiscard]] bool gainsAnywhere(int copy) const;
    [[nodiscard]] bool gains(int copy, int anchor, int at) const;
    [[nodiscard]] bool hasEmptyPart(int anchor, int at) const;
    [[nodiscard]] bool goesFirst(int copy, int other) const;

    [[nodiscard]] std::uint32_t domain(int copy, int at) const { return copies_[copy]->domains[at]; }
    [[nodiscard]] int ruleLimit() const { return width_ - needed_; }
    [[nodiscard]] int openNodesInRuleDomain(int copy) const { return rule_->openNodesIn(tier_, domain(copy, rule_->level())); }
    [[nodiscard]] int openParts(int copy, int at) const { return copies_[copy]->openParts[tier_][at]; }
    [[nodiscard]] int size(int copy, int at) const { return sizes_[at][firsts_[at][copy]]; }
    [[nodiscard]] bool isFirst(int copy, int at) const { return copy == (at == level::kPool ? 0 : firsts_[at][copy]); }
    [[nodiscard]] bool isOnNode(int copy) const { return node_ != 0 && domain(copy, level::kNode) == node_; }
    [[nodiscard]] bool isInZone(int copy) const { return zone_ != 0 && domain(copy, level::kZone) == zone_; }
    [[nodiscard]] bool mayLeaveZone(int copy) const { return zoneSurplus_ > 0 || !isInZone(copy); }

    const FleetView &view_;
    std::uint64_t id_;
    int width_;
    int needed_;
    Tier::Value tier_;
    std::uint32_t node_;
    std::uint32_t zone_;
    int zoneSurplus_ = 0;  ///< Copies in the preferred zone beyond its share; negative if it lacks some.
    int count_ = 0;
    unsigned stoppingAny_ = 0;
    std::uint32_t pool_ = 0;
    bool isLocal_ = false;
    bool isShared_ = false;
    bool meetsRule_ = true;
    const RuleDomains *rule_ = nullptr;
    const FleetView::Chunk *copies_[ExtentRecord::kMaxWidth] = {};

    /// By level and copy: the first copy in the same domain, which represents that domain.
    std::uint8_t firsts_[level::kCount][ExtentRecord::kMaxWidth] = {};

    /// By level and first copy of a domain: the copies in it.
    std::uint8_t sizes_[level::kCount][ExtentRecord::kMaxWidth] = {};
};

}  // namespace stowage

#endif
