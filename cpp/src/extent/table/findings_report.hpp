#ifndef STOWAGE_FINDINGS_REPORT_HPP
#define STOWAGE_FINDINGS_REPORT_HPP

#include <stowage/space.hpp>

#include <map>
#include <tuple>

namespace stowage {

/// What the disk checks have found.
struct FindingsReport {
    /// The last page of a report ends at this chunk id.
    static constexpr std::uint32_t kLastChunk = 0x7FFF'FFFF;

    bool isListing = true;  ///< The first checks are still running, so the other fields are empty.

    /// Segments by chunk. A chunk without an entry has none. For one with 0, what the server knows still applies.
    std::map<std::uint32_t, std::uint32_t> unexplained;

    std::vector<std::uint64_t> examples;  ///< Extents of unexplained segments.
    DiskFindings::Finding total;          ///< All unexplained segments, and the chunk with the most.
    std::vector<std::uint32_t> unlisted;  ///< Reachable chunks that could never be listed.

    bool operator==(const FindingsReport &other) const {
        return std::tie(isListing, unexplained, examples, unlisted) ==
               std::tie(other.isListing, other.unexplained, other.examples, other.unlisted);
    }
};

}  // namespace stowage

#endif
