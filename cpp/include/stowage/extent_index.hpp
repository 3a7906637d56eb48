#ifndef STOWAGE_EXTENT_INDEX_HPP
#define STOWAGE_EXTENT_INDEX_HPP

#include <stowage/space.hpp>

namespace stowage {

/// A compact copy of where the segments of all extents are, from which ExtentProtocol::reportSpread() counts what they survive.
/// Fill it from your table, and update it whenever you change the table.
///
/// An extent takes 12 bytes and 4 for each segment, 8 more if it is attached, and up to a quarter more for growth. Extents are
/// hashed into 4,096 buckets, and no change touches more than one. Use it only on the thread that polls the client.
class ExtentIndex {
public:
    ExtentIndex();
    ExtentIndex(const ExtentIndex &) = delete;
    ExtentIndex &operator=(const ExtentIndex &) = delete;
    ~ExtentIndex() = default;

    /// Sets how many replicas a write needs, so that no stop is approved that leaves fewer. The default, 0, is half of an extent's
    /// replicas, rounded up. An extent with fewer replicas needs all, and an erasure code needs k. Call it before reportSpread().
    void writeQuorum(std::size_t replicas);

    /// Adds an extent, or replaces the one with this id and keeps its attachment. `needed` segments hold all its data: 1 for
    /// replicas, k for an erasure code. `chunks` has the chunk of each segment, 1 to 63 of them. Bit n of `stale` is set if segment
    /// n has missed a write or is gone from its disk. Throws std::invalid_argument, and changes nothing, for an impossible extent.
    void put(std::uint64_t id, Tier::Value tier, std::size_t needed, const std::vector<std::uint32_t> &chunks,
             std::uint64_t stale = 0);

    /// Sets the node that should have a replica (0 for none, and for an erasure code), and the zone that should have the majority
    /// of the segments (0 for none). `mayFollow`: the volume has been on that node long enough to move a replica there. Ignores an
    /// unknown id.
    void attach(std::uint64_t id, std::uint32_t node, std::uint32_t zone, bool mayFollow);

    /// Ignores an unknown id.
    void remove(std::uint64_t id);

    /// Appends the ids of whole buckets until there are `count` more. Start with cursor 0, and continue with the result until that
    /// is 0. An extent that is in the index during the whole scan is listed exactly once.
    std::size_t slice(std::size_t cursor, std::size_t count, std::vector<std::uint64_t> &ids) const;

    /// The heap memory that the extents take.
    [[nodiscard]] std::size_t memoryBytes() const;

private:
    friend class ExtentProtocol;

    /// Shared with the client, so that either may be destroyed first.
    std::shared_ptr<class ExtentRecords> records_;
};

}  // namespace stowage

#endif
