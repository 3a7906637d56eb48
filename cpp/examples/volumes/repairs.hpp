#ifndef VOLUMES_REPAIRS_HPP
#define VOLUMES_REPAIRS_HPP

#include <cstdint>

#include "disk_comparison.hpp"
#include "replicas.hpp"

namespace volumes {

/// Rebuilds missing replicas, drains chunks, and carries out the moves that the client picks for balance, spread and locality.
class Repairs {
public:
    Repairs(stowage::ExtentProtocol &client, Table &table, DiskComparison &comparison, Replicas &replicas);

    /// Call it when an extent was created or deleted, or the state of one of its replicas has changed.
    void update(std::uint64_t id);

    /// Queues the repairs again whose copy has failed.
    void poll(Time now);

    /// Node 0 detaches the volume.
    void attach(const std::string &volume, std::uint32_t node);
    std::uint32_t nodeOf(const std::string &volume) { return nodeOfVolume_[volume]; }

    // The client's callbacks.
    void onReposition(const stowage::Reposition &repair, const stowage::Copy &granted);
    std::optional<stowage::Reposition> movable(Replica replica);
    std::int64_t localBytes(std::uint32_t chunk);

private:
    /// In the order of urgency.
    enum class Need : std::uint8_t { Nothing, Drain, RebuildInPlace, Rebuild };

    void onChunk(const stowage::ChunkStatus &chunk);
    Need needOf(Replica replica);
    void index(std::uint64_t id);
    bool withdraw(std::uint64_t id);
    std::optional<stowage::Reposition> nextRepair(std::uint64_t id);
    stowage::Reposition describe(Replica replica);
    bool copy(Replica old, const stowage::Copy &granted);
    void replace(Replica old, const stowage::Copy &granted);

    stowage::ExtentProtocol &client_;
    Table &table_;
    DiskComparison &comparison_;
    Replicas &replicas_;
    stowage::ExtentIndex index_;
    std::map<std::uint64_t, std::uint64_t> tickets_;  ///< Of the queued repairs, by extent.
    std::set<std::uint64_t> retries_;
    Time nextRetry_;
    std::map<std::uint32_t, Need> needOfChunk_;
    std::map<std::uint32_t, std::uint32_t> nodeOfChunk_;
    std::map<std::string, std::uint32_t> nodeOfVolume_;
};

}  // namespace volumes

#endif
