#include "disk_comparison.hpp"

#include <algorithm>
#include <iostream>
#include <utility>

namespace volumes {

std::vector<std::uint64_t> DiskComparison::check(std::uint32_t chunk, std::int64_t epoch) {
    const bool isTableAccepted = epoch != 0;
    stowage::DiskCheckResult result;
    std::set<std::uint64_t> listed;
    try {
        if (isTableAccepted && isNewDisk(chunk)) {
            disks_.create(chunk);
        }
        result.epoch = disks_.fence(chunk, epoch);
        listed = disks_.list(chunk);
    } catch (const std::runtime_error &failure) {
        // At the very first start, no directory exists yet. The server knows whether any should.
        if (isTableAccepted && failed_.insert(chunk).second) {
            std::cout << "cannot list chunk " << chunk << ": " << failure.what() << '\n';
        }
        client_.diskCheckFailed(chunk);
        return {};
    }
    failed_.erase(chunk);
    result.unexplained = findUnexplained(chunk, listed);
    client_.diskChecked(chunk, result);
    return updateMissing(chunk, listed);
}

/// A missing directory is a failed mount if the table has data there, or if all directories with its data are missing.
bool DiskComparison::isNewDisk(std::uint32_t chunk) {
    if (disks_.exists(chunk)) {
        return false;
    }
    std::set<std::uint32_t> used;
    for (const auto &[id, extent] : table_.extents) {
        for (const stowage::Segment &segment : extent.segments) {
            if (table_.isWritten(id)) {
                used.insert(segment.chunk);
            }
        }
    }
    const auto exists = [this](std::uint32_t each) { return disks_.exists(each); };
    return used.empty() || (used.count(chunk) == 0 && std::any_of(used.begin(), used.end(), exists));
}

std::vector<std::uint64_t> DiskComparison::findUnexplained(std::uint32_t chunk, const std::set<std::uint64_t> &listed) {
    std::vector<std::uint64_t> extents;
    for (const std::uint64_t id : listed) {
        if (table_.find({id, chunk}) == nullptr && table_.obsolete.count({id, chunk}) == 0) {
            extents.push_back(id);
            // An old table would otherwise give this id to a new extent.
            table_.lastExtent = std::max(table_.lastExtent, id);
        }
    }
    if (std::exchange(unexplained_[chunk], extents) != extents) {
        std::cout << "chunk " << chunk << " has " << extents.size() << " unexplained segments\n";
    }
    return extents;
}

std::vector<std::uint64_t> DiskComparison::updateMissing(std::uint32_t chunk, const std::set<std::uint64_t> &listed) {
    std::vector<std::uint64_t> changed;
    for (const std::uint64_t id : table_.extentsOn(chunk)) {
        const bool isGone = table_.isWritten(id) && listed.count(id) == 0;
        if (isGone ? missing_.insert({id, chunk}).second : missing_.erase({id, chunk}) != 0) {
            changed.push_back(id);
        }
    }
    reportMissing();
    return changed;
}

void DiskComparison::forget(Replica replica) {
    missing_.erase(replica);
    reportMissing();
}

void DiskComparison::reportMissing() {
    stowage::DiskFindings findings;
    findings.gone = {static_cast<std::uint32_t>(missing_.size()), missing_.empty() ? 0 : missing_.begin()->chunk};
    client_.diskFindings(findings);
}

std::vector<std::uint32_t> DiskComparison::unusableFor(std::uint64_t extent) const {
    std::set<std::uint32_t> chunks = failed_;
    for (const auto &[chunk, extents] : unexplained_) {
        if (std::binary_search(extents.begin(), extents.end(), extent)) {
            chunks.insert(chunk);
        }
    }
    return {chunks.begin(), chunks.end()};
}

}  // namespace volumes
