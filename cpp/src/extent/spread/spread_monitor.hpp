#ifndef STOWAGE_SPREAD_MONITOR_HPP
#define STOWAGE_SPREAD_MONITOR_HPP

#include "../chunk_pages.hpp"
#include "spread_census.hpp"

namespace stowage {

/// Keeps a SpreadCensus of the application's extents up to date: it follows the chunks, and scans the index again after each change
/// of them. The previous census stays in force, and exact for its own view, until the scan ends.
class SpreadMonitor {
public:
    SpreadMonitor(std::shared_ptr<ExtentRecords> index, std::function<bool(std::uint32_t)> isVerified, ChunkPages &listing);
    SpreadMonitor(const SpreadMonitor &) = delete;
    SpreadMonitor &operator=(const SpreadMonitor &) = delete;
    ~SpreadMonitor() { index_->observer = nullptr; }

    /// The next session may be with a restored server, whose versions mean something else.
    void onDisconnected();
    int poll(Time now);

    /// Null until the first scan of this session has ended.
    [[nodiscard]] const SpreadCensus *census() const { return complete_.get(); }

    /// How many scans have ended: it identifies the census.
    [[nodiscard]] std::int64_t scans() const { return scans_; }

    /// Changes whenever the counts may have.
    [[nodiscard]] std::int64_t revision() const { return scans_ + changes_; }

    [[nodiscard]] ExtentRecords &index() { return *index_; }

    /// Null if it was not listed.
    [[nodiscard]] const ChunkLocation *chunk(std::uint32_t id) const;

    /// Whether a chunk is on the node to which an extent is attached.
    [[nodiscard]] bool isLocal(std::uint64_t extent, std::uint32_t chunkId) const;

    /// An estimate from the last listing and the moves that were picked since.
    double fill(std::uint32_t chunkId, Tier::Value tier);
    void addToFill(std::uint32_t chunkId, Tier::Value tier, std::int64_t bytes);

private:
    struct Fill {
        std::int64_t capacityBytes = 0;
        std::int64_t allocatedBytes = 0;
    };

    void onChunk(const ChunkInfo &row);
    void onListed(const std::set<std::uint32_t> &ids);
    void onStateChanged(const ChunkStatus &status);
    void put(const ChunkLocation &location);
    [[nodiscard]] bool hasVerificationChanged(const FleetView &view) const;

    const std::shared_ptr<ExtentRecords> index_;
    const std::function<bool(std::uint32_t)> isVerified_;
    const ChunkPages &listing_;
    std::map<std::uint32_t, ChunkLocation> chunks_;
    std::map<std::uint32_t, std::array<Fill, 2>> fills_;

    /// Of the last complete listing of this session; 0: there is none, or the server is below feature level 4.
    std::int64_t safetyVersion_ = 0;
    std::int64_t topologyVersion_ = 0;
    bool isOutdated_ = false;
    std::unique_ptr<SpreadCensus> complete_;
    std::unique_ptr<SpreadCensus> scanning_;

    /// A scan is abandoned for a newer view only once, or none might end while the chunks keep changing.
    bool wasRestarted_ = false;
    Time verifiedAt_;
    std::int64_t scans_ = 0;
    std::int64_t changes_ = 0;
};

}  // namespace stowage

#endif
