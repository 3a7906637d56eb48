#include "spread_monitor.hpp"

namespace stowage {
namespace {

/// How often isVerified is asked again while a stop check runs.
constexpr std::chrono::milliseconds kVerifyInterval{100};

}  // namespace

SpreadMonitor::SpreadMonitor(std::shared_ptr<ExtentRecords> index, std::function<bool(std::uint32_t)> isVerified,
                             ChunkPages &listing)
    : index_(std::move(index)), isVerified_(std::move(isVerified)), listing_(listing) {
    index_->observer = [this](std::size_t bucket, ExtentRecord record, int sign) {
        changes_++;
        for (SpreadCensus *each : {complete_.get(), scanning_.get()}) {
            if (each != nullptr) {
                each->count(bucket, record, sign);
            }
        }
    };
    listing.subscribe({[this](const ChunkInfo &row) { onChunk(row); }, [this](const auto &ids) { onListed(ids); },
                       [this](const ChunkStatus &status) { onStateChanged(status); }});
}

void SpreadMonitor::onChunk(const ChunkInfo &row) {
    put(ChunkLocation(row));
    fills_[row.status.chunk] = {Fill{row.capacityBytes, row.capacityAllocated}, Fill{row.performanceBytes, row.performanceAllocated}};
}

void SpreadMonitor::onListed(const std::set<std::uint32_t> &ids) {
    for (auto each = chunks_.begin(); each != chunks_.end();) {
        if (ids.count(each->first) != 0) {
            ++each;
        } else {
            fills_.erase(each->first);
            each = chunks_.erase(each);
            isOutdated_ = true;
        }
    }
    isOutdated_ |= safetyVersion_ != listing_.safetyVersion();
    safetyVersion_ = listing_.safetyVersion();
    topologyVersion_ = listing_.topologyVersion();
}

void SpreadMonitor::onStateChanged(const ChunkStatus &status) {
    if (const ChunkLocation *const known = chunk(status.chunk)) {
        ChunkLocation changed = *known;
        changed.status = status;
        put(changed);
    }
}

void SpreadMonitor::put(const ChunkLocation &location) {
    isOutdated_ |= !(std::exchange(chunks_[location.status.chunk], location) == location);
}

void SpreadMonitor::onDisconnected() {
    safetyVersion_ = 0;
    complete_.reset();
    scanning_.reset();
}

int SpreadMonitor::poll(Time now) {
    if (safetyVersion_ == 0) {
        return 0;
    }
    if (!scanning_ && complete_ && complete_->view().checks() != 0 && std::chrono::abs(now - verifiedAt_) >= kVerifyInterval) {
        verifiedAt_ = now;
        isOutdated_ |= complete_->lacksExample() || hasVerificationChanged(complete_->view());
    }
    if (isOutdated_ && (!scanning_ || (!wasRestarted_ && scanning_->view().safetyVersion() != safetyVersion_))) {
        isOutdated_ = false;
        wasRestarted_ = scanning_ != nullptr;
        scanning_ = std::make_unique<SpreadCensus>(*index_, FleetView(chunks_, *index_, isVerified_, safetyVersion_, topologyVersion_));
    }
    if (!scanning_) {
        return 0;
    }
    if (scanning_->scan()) {
        complete_ = std::exchange(scanning_, nullptr);
        scans_++;
    }
    return 1;
}

bool SpreadMonitor::hasVerificationChanged(const FleetView &view) const {
    for (std::uint32_t ordinal = 0; ordinal < index_->ordinals(); ordinal++) {
        const FleetView::Chunk &each = view.chunk(ordinal);
        if (each.isReachable() && each.isVerified != isVerified_(each.status.chunk)) {
            return true;
        }
    }
    return false;
}

const ChunkLocation *SpreadMonitor::chunk(std::uint32_t id) const {
    const auto found = chunks_.find(id);
    return found == chunks_.end() ? nullptr : &found->second;
}

bool SpreadMonitor::isLocal(std::uint64_t extent, std::uint32_t chunkId) const {
    const ExtentRecord record = index_->find(extent);
    const ChunkLocation *const location = chunk(chunkId);
    return record && location != nullptr && record.node() == location->domains[level::kNode];
}

double SpreadMonitor::fill(std::uint32_t chunkId, Tier::Value tier) {
    const Fill &known = fills_[chunkId][tier];
    return static_cast<double>(std::max<std::int64_t>(0, known.allocatedBytes)) /
           static_cast<double>(std::max<std::int64_t>(1, known.capacityBytes));
}

void SpreadMonitor::addToFill(std::uint32_t chunkId, Tier::Value tier, std::int64_t bytes) {
    std::int64_t &allocated = fills_[chunkId][tier].allocatedBytes;
    allocated = std::max<std::int64_t>(0, allocated) + bytes;
}

}  // namespace stowage
