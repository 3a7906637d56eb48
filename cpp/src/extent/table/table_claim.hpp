#ifndef STOWAGE_TABLE_CLAIM_HPP
#define STOWAGE_TABLE_CLAIM_HPP

#include <stowage/table_identity.hpp>
#include <stowage_codecs/TableCheck.h>
#include <stowage_codecs/TableState.h>

#include <vector>

namespace stowage {

/// A table version is a change count, followed by random bits that distinguish copies that have diverged.
namespace table_version {

constexpr int kRandomBits = 24;
constexpr std::int64_t kRandomMask = (std::int64_t{1} << kRandomBits) - 1;

inline std::int64_t of(std::int64_t changes, std::uint64_t random) {
    return changes << kRandomBits | static_cast<std::int64_t>(random & kRandomMask);
}

inline std::int64_t changes(std::int64_t version) { return version >> kRandomBits; }

}  // namespace table_version

/// A table as it is presented to the server.
struct TableClaim {
    codecs::TableState::Value state = codecs::TableState::NONE;
    TableIdentity identity;

    // For an empty table: how many chunks were not listed, and which. If some are not named, no chunk counts as listed.
    std::size_t unlistedCount = 0;
    std::vector<std::uint32_t> unlisted{};
};

}  // namespace stowage

#endif
