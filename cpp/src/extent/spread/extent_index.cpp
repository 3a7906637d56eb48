#include "extent_records.hpp"

#include <stowage/extent_index.hpp>

#include <stdexcept>
#include <utility>

namespace stowage {

ExtentIndex::ExtentIndex() : records_(std::make_shared<ExtentRecords>()) {}

void ExtentIndex::writeQuorum(std::size_t replicas) {
    records_->writeQuorum = static_cast<int>(std::min<std::size_t>(replicas, ExtentRecord::kMaxWidth));
}

void ExtentIndex::put(std::uint64_t id, Tier::Value tier, std::size_t needed, const std::vector<std::uint32_t> &chunks,
                      std::uint64_t stale) {
    if (needed < 1 || needed > chunks.size() || chunks.size() > ExtentRecord::kMaxWidth) {
        throw std::invalid_argument("extent " + std::to_string(id) + " has " + std::to_string(chunks.size()) +
                                    " segments and needs " + std::to_string(needed) +
                                    "; it must have at most 63, and need from 1 to all of them");
    }
    if (tier != Tier::CAPACITY && tier != Tier::PERFORMANCE) {
        throw std::invalid_argument("the tier of extent " + std::to_string(id) + " must be CAPACITY or PERFORMANCE");
    }
    const std::size_t shape = chunks.size() | needed << ExtentRecord::kNeededShift | std::size_t{tier} << ExtentRecord::kTierShift;
    std::vector<std::uint32_t> record{static_cast<std::uint32_t>(id >> 32), static_cast<std::uint32_t>(id),
                                      static_cast<std::uint32_t>(shape)};
    for (std::size_t i = 0; i < chunks.size(); i++) {
        record.push_back(records_->ordinal(chunks[i]) | ((stale >> i & 1) == 0 ? 0 : ExtentRecord::kStale));
    }
    if (const ExtentRecord old = records_->find(id)) {
        records_->put(std::move(record), old.node(), old.zone(), old.has(ExtentRecord::kMayFollow));
    } else {
        records_->put(std::move(record), 0, 0, false);
    }
}

void ExtentIndex::attach(std::uint64_t id, std::uint32_t node, std::uint32_t zone, bool mayFollow) {
    const ExtentRecord old = records_->find(id);
    const bool follows = mayFollow && node != 0;
    if (!old || (old.node() == node && old.zone() == zone && old.has(ExtentRecord::kMayFollow) == follows)) {
        return;
    }
    std::vector<std::uint32_t> record(old.begin(), old.endOfSegments());
    record[ExtentRecord::kShape] &= (1U << ExtentRecord::kMarkShift) - 1;
    records_->put(std::move(record), node, zone, follows);
}

void ExtentIndex::remove(std::uint64_t id) { records_->remove(id); }

std::size_t ExtentIndex::slice(std::size_t cursor, std::size_t count, std::vector<std::uint64_t> &ids) const {
    std::size_t bucket = cursor;
    for (const std::size_t before = ids.size(); ids.size() - before < count && bucket < ExtentRecords::kBuckets; bucket++) {
        records_->forEach(bucket, [&](ExtentRecord record) { ids.push_back(record.id()); });
    }
    return bucket % ExtentRecords::kBuckets;
}

std::size_t ExtentIndex::memoryBytes() const { return records_->memoryBytes(); }

}  // namespace stowage
