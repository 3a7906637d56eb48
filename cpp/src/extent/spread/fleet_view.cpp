#include "fleet_view.hpp"

#include "../common.hpp"

namespace stowage {

ChunkLocation::ChunkLocation(const ChunkInfo &row)
    : domains{row.status.chunk, row.node, row.brick == 0 ? -row.node : row.brick, row.rack, row.zone, row.pool},
      hasTier{row.capacityBytes > 0, row.performanceBytes > 0},
      stopping(row.stopping),
      status(row.status),
      rule(row.survivalRule) {}

bool ChunkLocation::isReachable() const {
    return (status.health == Health::HEALTHY || status.health == Health::WARNING) && status.adminState != AdminState::REMOVED;
}

bool ChunkLocation::takesSegments(Tier::Value tier) const {
    return status.health == Health::HEALTHY && status.adminState == AdminState::IN_USE && status.isolation == Isolation::NONE &&
           hasTier[tier];
}

bool ChunkLocation::operator==(const ChunkLocation &other) const {
    return domains == other.domains && hasTier == other.hasTier && stopping == other.stopping &&
           status.health == other.status.health && status.adminState == other.status.adminState &&
           status.isolation == other.status.isolation && rule == other.rule;
}

int RuleDomains::inZone(std::uint32_t zone) const {
    const auto found = byZone.find(zone);
    return found == byZone.end() ? 0 : static_cast<int>(found->second.size());
}

int RuleDomains::openNodesIn(Tier::Value tier, std::uint32_t domain) const {
    const auto found = openNodes[tier].find(domain);
    return found == openNodes[tier].end() ? 0 : static_cast<int>(found->second.size());
}

FleetView::FleetView(const std::map<std::uint32_t, ChunkLocation> &chunks, ExtentRecords &index,
                     const std::function<bool(std::uint32_t)> &isVerified, std::int64_t safetyVersion,
                     std::int64_t topologyVersion)
    : safetyVersion_(safetyVersion), refusalMark_(static_cast<std::uint16_t>(1 + topologyVersion % 0xFFFF)) {
    for (const auto &[id, location] : chunks) {
        const std::uint32_t ordinal = index.ordinal(id);
        chunks_.resize(index.ordinals());
        chunks_[ordinal] = {location, isVerified(id), {}};
        checks_ |= location.stopping;
    }
    countOpenParts(Tier::CAPACITY);
    countOpenParts(Tier::PERFORMANCE);
    findRuleDomains(topologyVersion);
}

void FleetView::findRuleDomains(std::int64_t topologyVersion) {
    for (const Chunk &chunk : chunks_) {
        if (chunk.rule == SurvivalRule::NONE) {
            continue;
        }
        // The pages of a listing can differ in a pool's rule. It has then changed, and another listing follows.
        RuleDomains &domains = rules_[chunk.domains[level::kPool]];
        domains.rule = domains.hasRule() ? domains.rule : chunk.rule;
        const std::uint32_t domain = chunk.domains[domains.level()];
        domains.byZone[chunk.domains[level::kZone]].insert(domain);
        for (const Tier::Value tier : {Tier::CAPACITY, Tier::PERFORMANCE}) {
            if (chunk.takesSegments(tier)) {
                domains.openNodes[tier][domain].insert(chunk.domains[level::kNode]);
            }
        }
    }
    for (auto &[pool, domains] : rules_) {
        auto state = static_cast<std::uint64_t>(topologyVersion);
        for (const Tier::Value tier : {Tier::CAPACITY, Tier::PERFORMANCE}) {
            for (const auto &open : domains.openNodes[tier]) {
                state += indexByHash(static_cast<std::uint64_t>(2 * domains.level() + tier) << 32 | open.first, 0xFFFF);
            }
        }
        domains.refusalMark = static_cast<std::uint16_t>(1 + state % 0xFFFF);
    }
}

const RuleDomains &FleetView::ruleDomains(std::uint32_t pool) const {
    const auto found = rules_.find(pool);
    return found == rules_.end() ? noRule_ : found->second;
}

void FleetView::countOpenParts(Tier::Value tier) {
    const auto keyOf = [tier](const Chunk &chunk, int at) { return Key{chunk.domains[level::kPool], tier, chunk.domains[at]}; };
    std::array<std::map<Key, int>, level::kPool + 1> open;
    for (std::size_t ordinal = 0; ordinal < chunks_.size(); ordinal++) {
        const Chunk &chunk = chunks_[ordinal];
        if (!chunk.takesSegments(tier)) {
            continue;
        }
        if (openChunks_.emplace(keyOf(chunk, level::kNode), ordinal).second) {
            openNodes_[keyOf(chunk, level::kZone)]++;
        }
        // The first open part of a domain makes that domain an open part of the next one.
        bool isNew = true;
        for (int at = level::kChunk; at <= level::kPool && isNew; at++) {
            isNew = ++open[at][keyOf(chunk, at)] == 1;
        }
    }
    for (Chunk &chunk : chunks_) {
        for (int at = level::kChunk; at <= level::kPool; at++) {
            chunk.openParts[tier][at] = open[at][keyOf(chunk, at)];
        }
    }
}

const FleetView::Chunk *FleetView::openChunk(std::uint32_t pool, Tier::Value tier, std::uint32_t node) const {
    const auto found = openChunks_.find({pool, tier, node});
    return found == openChunks_.end() ? nullptr : &chunks_[found->second];
}

int FleetView::openNodes(std::uint32_t pool, Tier::Value tier, std::uint32_t zone) const {
    const auto found = openNodes_.find({pool, tier, zone});
    return found == openNodes_.end() ? 0 : found->second;
}

}  // namespace stowage
