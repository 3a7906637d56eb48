#ifndef STOWAGE_FLEET_VIEW_HPP
#define STOWAGE_FLEET_VIEW_HPP

#include "extent_records.hpp"

#include <array>
#include <map>
#include <set>
#include <tuple>

namespace stowage {

/// Levels of failure domains. The pool is above the zones, and is no failure domain itself.
namespace level {
constexpr int kChunk = 0, kNode = 1, kBrick = 2, kRack = 3, kZone = 4, kPool = 5;
constexpr int kCount = kPool;
}  // namespace level

/// A chunk's failure domains and state, as the server listed them.
struct ChunkLocation {
    ChunkLocation() = default;
    explicit ChunkLocation(const ChunkInfo &row);

    [[nodiscard]] bool isReachable() const;
    [[nodiscard]] bool takesSegments(Tier::Value tier) const;
    bool operator==(const ChunkLocation &other) const;

    /// By level. A node without a brick counts as a brick, with the negated id of the node.
    std::array<std::uint32_t, level::kPool + 1> domains{};
    std::array<bool, 2> hasTier{};
    std::uint8_t stopping = 0;
    ChunkStatus status{0, Health::LOST, AdminState::REMOVED, Isolation::NONE};
    SurvivalRule::Value rule = SurvivalRule::NONE;  ///< Of its pool.
};

/// The failure domains that the survival rule of one pool names. A domain or node is open if it takes segments.
struct RuleDomains {
    [[nodiscard]] bool hasRule() const { return rule != SurvivalRule::NONE; }

    /// The rules have the numbers of their levels.
    [[nodiscard]] int level() const { return rule; }

    [[nodiscard]] int inZone(std::uint32_t zone) const;
    [[nodiscard]] int openNodesIn(Tier::Value tier, std::uint32_t domain) const;

    SurvivalRule::Value rule = SurvivalRule::NONE;
    std::map<std::uint32_t, std::set<std::uint32_t>> byZone;                    ///< Open or not.
    std::array<std::map<std::uint32_t, std::set<std::uint32_t>>, 2> openNodes;  ///< By tier and open domain.

    /// Marks an extent that does not meet the rule, and whose move was refused; never 0. It changes with the topology, and also
    /// when a domain opens, so that such extents go first again as soon as a domain returns.
    std::uint16_t refusalMark = 1;
};

/// All chunks at one moment, by the ordinals of an index: the basis of one count of the extents. Immutable.
class FleetView {
public:
    struct Chunk : ChunkLocation {
        bool isVerified = false;

        /// By tier and level: how many parts of its domain, one level down, have a chunk of its pool that takes segments. For the
        /// chunk itself: 1 if it takes them.
        std::array<std::array<int, level::kPool + 1>, 2> openParts{};
    };

    FleetView(const std::map<std::uint32_t, ChunkLocation> &chunks, ExtentRecords &index,
              const std::function<bool(std::uint32_t)> &isVerified, std::int64_t safetyVersion, std::int64_t topologyVersion);

    /// A chunk that was not listed is unreachable, and in pool 0.
    [[nodiscard]] const Chunk &chunk(std::uint32_t ordinal) const { return ordinal < chunks_.size() ? chunks_[ordinal] : unlisted_; }

    /// A chunk of a node that takes segments, or null.
    [[nodiscard]] const Chunk *openChunk(std::uint32_t pool, Tier::Value tier, std::uint32_t node) const;

    /// How many nodes of a zone take segments.
    [[nodiscard]] int openNodes(std::uint32_t pool, Tier::Value tier, std::uint32_t zone) const;

    [[nodiscard]] const RuleDomains &ruleDomains(std::uint32_t pool) const;

    [[nodiscard]] std::int64_t safetyVersion() const { return safetyVersion_; }

    /// Marks an extent whose move was refused in this topology; never 0.
    [[nodiscard]] std::uint16_t refusalMark() const { return refusalMark_; }

    /// A bit for each stop check that has a chunk in its set.
    [[nodiscard]] unsigned checks() const { return checks_; }

private:
    using Key = std::tuple<std::uint32_t, Tier::Value, std::uint32_t>;  ///< Pool, tier, domain.

    void countOpenParts(Tier::Value tier);
    void findRuleDomains(std::int64_t topologyVersion);

    std::int64_t safetyVersion_;
    std::uint16_t refusalMark_;
    unsigned checks_ = 0;
    std::vector<Chunk> chunks_;
    Chunk unlisted_;
    std::map<Key, std::size_t> openChunks_;
    std::map<Key, int> openNodes_;
    std::map<std::uint32_t, RuleDomains> rules_;  ///< By pool, for those with a rule.
    RuleDomains noRule_;
};

}  // namespace stowage

#endif
