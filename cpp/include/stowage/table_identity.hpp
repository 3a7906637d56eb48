#ifndef STOWAGE_TABLE_IDENTITY_HPP
#define STOWAGE_TABLE_IDENTITY_HPP

#include <cstdint>

namespace stowage {

/// Distinguishes an extent table from other tables and from its own backups. The client chooses the values, and the table stores
/// them together with its extents. All are 0 in a table that has no identity yet. See ExtentProtocol::proveTable().
struct TableIdentity {
    std::uint32_t sender = 0;  ///< The id of the extent manager that owns the table.
    std::int64_t id = 0;       ///< The same for all versions of the table.
    std::int64_t version = 0;  ///< Grows with each start, and after changes.

    [[nodiscard]] bool isAssigned() const { return sender != 0 || id != 0 || version != 0; }
};

}  // namespace stowage

#endif
