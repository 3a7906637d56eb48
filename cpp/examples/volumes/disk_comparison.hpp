#ifndef VOLUMES_DISK_COMPARISON_HPP
#define VOLUMES_DISK_COMPARISON_HPP

#include "disks.hpp"

#include <stowage/extent_protocol.hpp>

namespace volumes {

/// Fences each disk, compares it with the table, and reports the differences.
class DiskComparison {
public:
    DiskComparison(stowage::ExtentProtocol &client, Table &table, Disks &disks) : client_(client), table_(table), disks_(disks) {}

    /// Implements DiskChecks::start. Returns the extents whose replica on this disk has gone missing or come back.
    std::vector<std::uint64_t> check(std::uint32_t chunk, std::int64_t epoch);

    [[nodiscard]] bool isMissing(Replica replica) const { return missing_.count(replica) != 0; }

    /// The replica was rebuilt, or has left the table.
    void forget(Replica replica);

    /// The chunks that must not get a replica of this extent: those with an unexplained one, and those whose check has failed.
    [[nodiscard]] std::vector<std::uint32_t> unusableFor(std::uint64_t extent) const;

private:
    bool isNewDisk(std::uint32_t chunk);
    std::vector<std::uint64_t> findUnexplained(std::uint32_t chunk, const std::set<std::uint64_t> &listed);
    std::vector<std::uint64_t> updateMissing(std::uint32_t chunk, const std::set<std::uint64_t> &listed);
    void reportMissing();

    stowage::ExtentProtocol &client_;
    Table &table_;
    Disks &disks_;
    std::set<Replica> missing_;
    std::map<std::uint32_t, std::vector<std::uint64_t>> unexplained_;  ///< Sorted extents, by chunk.
    std::set<std::uint32_t> failed_;
};

}  // namespace volumes

#endif
