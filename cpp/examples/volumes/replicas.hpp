#ifndef VOLUMES_REPLICAS_HPP
#define VOLUMES_REPLICAS_HPP

#include "disks.hpp"

#include <stowage/extent_protocol.hpp>

namespace volumes {

using Time = stowage::ExtentProtocol::Time;

/// Reads, writes, copies and deletes the replicas' data, each with a fencing token. A failure throws std::runtime_error.
class Replicas {
public:
    Replicas(stowage::ExtentProtocol &client, Table &table, Disks &disks);

    /// Saves the table, and returns the number of the change.
    std::int64_t saveTable();

    /// Writes the first data of new extents, and deletes obsolete replicas. Returns how much it did, and does not throw.
    int poll(Time now);

    std::string read(Replica replica);

    /// Succeeds only if every replica has the data. After a failure they may differ, until the write is repeated.
    void write(std::uint64_t extent, const std::string &data);

    /// The new replica is obsolete until the caller puts it into its extent.
    void copy(std::uint32_t source, Replica destination);

private:
    stowage::FencingToken tokenFor(std::uint32_t chunk);
    bool isOnDisk(Replica replica);
    bool initialize(std::uint64_t id);
    bool deleteObsolete(Replica replica);

    template <typename Item>
    int workOff(std::set<Item> &items, bool (Replicas::*action)(Item));

    stowage::ExtentProtocol &client_;
    Table &table_;
    Disks &disks_;
    std::int64_t lastChange_ = 0;
    Time nextAttempt_;
};

}  // namespace volumes

#endif
