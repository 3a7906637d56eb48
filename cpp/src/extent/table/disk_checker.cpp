#include "disk_checker.hpp"

namespace stowage {
namespace {

constexpr std::size_t kMaxRunningChecks = 64;
constexpr std::size_t kMaxExampleExtents = 3;
constexpr std::size_t kMaxUnlistedChunks = 256;

/// A scan visits every disk, which is too slow for each poll.
constexpr std::chrono::milliseconds kDiskScanInterval{500};

void addExamples(const std::vector<std::uint64_t> &extents, std::vector<std::uint64_t> &examples) {
    for (const std::uint64_t extent : extents) {
        if (examples.size() < kMaxExampleExtents && std::find(examples.begin(), examples.end(), extent) == examples.end()) {
            examples.push_back(extent);
        }
    }
}

}  // namespace

bool DiskChecker::Disk::isReachable() const {
    const ChunkStatus &chunk = info.status;
    return (chunk.health == Health::HEALTHY || chunk.health == Health::WARNING) && chunk.adminState != AdminState::REMOVED;
}

DiskChecker::DiskChecker(DiskChecks checks, ChunkListing &listing) : checks_(std::move(checks)), listing_(listing) {
    listing.subscribe({[this](const ChunkInfo &info) { onChunk(info); }, [this](const auto &ids) { onListed(ids); },
                       [this](const ChunkStatus &status) { onStateChanged(status); }});
}

void DiskChecker::onChunk(const ChunkInfo &info) {
    Disk &disk = disks_[info.status.chunk];
    const ChunkInfo previous = std::exchange(disk.info, info);
    if (previous.incarnation != info.incarnation || !disk.isReachable()) {
        invalidate(disk);
    }
    nextScan_ = Time::min();
}

void DiskChecker::onStateChanged(const ChunkStatus &status) {
    if (const auto found = disks_.find(status.chunk); found != disks_.end()) {
        ChunkInfo changed = found->second.info;
        changed.status = status;
        onChunk(changed);
    } else {
        listing_.refresh();
    }
}

void DiskChecker::onListed(const std::set<std::uint32_t> &ids) {
    for (auto each = disks_.begin(); each != disks_.end();) {
        each = ids.count(each->first) == 0 ? disks_.erase(each) : std::next(each);
    }
    knowsAllChunks_ = true;
}

void DiskChecker::invalidate(Disk &disk) {
    disk.status = Status::Unchecked;
    disk.due = nextScan_ = Time::min();
    if (const auto run = running_.find(disk.info.status.chunk); run != running_.end()) {
        run->second = Run::Outdated;
    }
}

bool DiskChecker::poll(std::int64_t epoch, Time now) {
    if (std::exchange(epoch_, epoch) != epoch) {
        for (auto &[chunk, disk] : disks_) {
            invalidate(disk);
        }
    }
    if (!knowsAllChunks_ || now < nextScan_) {
        return false;
    }
    nextScan_ = now + kDiskScanInterval;
    // Checks that end within the callback count too, so that one poll stays short.
    std::size_t count = running_.size();
    for (const auto &[chunk, disk] : disks_) {
        if (count < kMaxRunningChecks && disk.isReachable() && now >= disk.due && running_.emplace(chunk, Run::Current).second) {
            count++;
            checks_.start(disk.info, epoch_);
        }
    }
    if (!hasStarted_) {
        pollStartup(now);
    }
    return true;
}

void DiskChecker::pollStartup(Time now) {
    const Time deadline = startupDeadline_.value_or(now + checks_.startupWait);
    startupDeadline_ = deadline;
    for (auto &[chunk, disk] : disks_) {
        if (disk.isReachable() && disk.status == Status::Unchecked) {
            if (now < deadline) {
                return;
            }
            disk.status = Status::Failed;
        }
    }
    hasStarted_ = true;
}

void DiskChecker::onEnded(std::uint32_t chunk, const DiskCheckResult *result, Time now) {
    const auto run = running_.extract(chunk);
    if (run.empty()) {
        throw std::logic_error("no check of chunk " + std::to_string(chunk) + " is running; end each check once");
    }
    nextScan_ = Time::min();
    const auto found = disks_.find(chunk);
    if (found == disks_.end() || run.mapped() == Run::Outdated) {
        return;
    }
    Disk &disk = found->second;
    if (result == nullptr) {
        disk.status = Status::Failed;
        disk.due = now + checks_.retryDelay;
    } else if (epoch_ != 0 && result->epoch > epoch_) {
        // The disk has rejected the epoch, so another manager may still be changing it.
        invalidate(disk);
    } else {
        disk.status = Status::Checked;
        disk.due = now + checks_.interval;
        disk.unexplained = static_cast<std::uint32_t>(result->unexplained.size());
        disk.examples.clear();
        addExamples(result->unexplained, disk.examples);
    }
}

bool DiskChecker::isChecked(std::uint32_t chunk) const {
    const auto found = disks_.find(chunk);
    return found != disks_.end() && found->second.status == Status::Checked;
}

TableClaim DiskChecker::takeSurvey() {
    TableClaim claim{codecs::TableState::EMPTY, {}};
    for (auto &[chunk, disk] : disks_) {
        if (disk.unexplained.value_or(0) > 0) {
            claim.state = codecs::TableState::EMPTY_WITH_SEGMENTS;
        } else if (!disk.unexplained && disk.info.status.adminState != AdminState::REMOVED) {
            claim.unlisted.push_back(chunk);
        }
        invalidate(disk);
    }
    claim.unlistedCount = claim.unlisted.size();
    claim.unlisted.resize(std::min(claim.unlistedCount, kMaxUnlistedChunks));
    hasStarted_ = false;
    startupDeadline_.reset();
    return claim;
}

FindingsReport DiskChecker::findings(bool isSpaceReported) const {
    FindingsReport report;
    report.isListing = !hasStarted_;
    if (report.isListing) {
        return report;
    }
    std::uint32_t most = 0;
    for (const auto &[chunk, disk] : disks_) {
        if (disk.info.status.adminState == AdminState::REMOVED) {
            continue;
        }
        const std::uint32_t segments = disk.unexplained.value_or(0);
        // Until the first space report, the server may have another table's totals, by which any chunk can look empty.
        if (segments > 0 || !disk.unexplained || !isSpaceReported) {
            report.unexplained[chunk] = segments;
        }
        if (!disk.unexplained && disk.status == Status::Failed) {
            report.unlisted.push_back(chunk);
        }
        if (segments > most) {
            most = segments;
            report.total.chunk = chunk;
        }
        report.total.segments += segments;
        addExamples(disk.examples, report.examples);
    }
    return report;
}

}  // namespace stowage
