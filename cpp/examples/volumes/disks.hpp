#ifndef VOLUMES_DISKS_HPP
#define VOLUMES_DISKS_HPP

#include "table.hpp"

#include <stowage/fencing_token.hpp>

namespace volumes {

/// Stands in for the storage daemons: each call would be a request to one. A replica is the file ROOT/chunk-C/manager-M/extent-E.
/// A call throws stowage::FencedError if its token is rejected, and std::runtime_error if the disk fails or is missing.
///
/// A daemon keeps one SegmentFence open. Here, two managers may use a disk directly, so each call locks it and opens the fence.
class Disks {
public:
    Disks(const Path &root, std::uint32_t manager) : root_(std::filesystem::absolute(root)), manager_(manager) {}

    [[nodiscard]] bool exists(std::uint32_t chunk) const;
    void create(std::uint32_t chunk);

    /// Returns the highest epoch that the disk has seen.
    std::int64_t fence(std::uint32_t chunk, std::int64_t epoch);

    /// Returns the extents that have a replica on the disk.
    [[nodiscard]] std::set<std::uint64_t> list(std::uint32_t chunk) const;

    /// Returns nothing if the disk lacks the replica.
    [[nodiscard]] std::optional<std::string> read(stowage::FencingToken token, Replica replica) const;
    void write(stowage::FencingToken token, Replica replica, const std::string &data);
    void erase(stowage::FencingToken token, Replica replica);

private:
    [[nodiscard]] Path directory(std::uint32_t chunk) const;
    [[nodiscard]] Path file(Replica replica) const;

    const Path root_;
    const std::uint32_t manager_;
};

}  // namespace volumes

#endif
