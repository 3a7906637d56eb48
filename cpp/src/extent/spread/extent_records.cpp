#include "extent_records.hpp"

namespace stowage {

ExtentRecord ExtentRecords::find(std::uint64_t id) const {
    const std::vector<std::uint32_t> &words = buckets_[bucketOf(id)];
    for (const std::uint32_t *at = words.data(); at != words.data() + words.size(); at = ExtentRecord(at).end()) {
        if (ExtentRecord(at).id() == id) {
            return ExtentRecord(at);
        }
    }
    return ExtentRecord(nullptr);
}

void ExtentRecords::put(std::vector<std::uint32_t> record, std::uint32_t node, std::uint32_t zone, bool mayFollow) {
    if (node != 0 || zone != 0) {
        record[ExtentRecord::kShape] |= ExtentRecord::kAttached | (mayFollow ? ExtentRecord::kMayFollow : 0);
        record.insert(record.end(), {node, zone});
    }
    const std::uint64_t id = ExtentRecord(record.data()).id();
    remove(id);
    std::vector<std::uint32_t> &words = buckets_[bucketOf(id)];
    const std::size_t length = words.size() + record.size();
    if (length > words.capacity()) {
        words.reserve(length + length / 4);
    }
    notify(ExtentRecord(&*words.insert(words.end(), record.begin(), record.end())), 1);
}

void ExtentRecords::remove(std::uint64_t id) {
    if (const ExtentRecord record = find(id)) {
        notify(record, -1);
        std::vector<std::uint32_t> &words = buckets_[bucketOf(id)];
        words.erase(words.begin() + (record.begin() - words.data()), words.begin() + (record.end() - words.data()));
        if (words.size() < words.capacity() / 4) {
            words.shrink_to_fit();
        }
    }
}

void ExtentRecords::changeShape(std::uint64_t id, std::uint32_t mask, std::uint32_t bits) {
    if (const ExtentRecord record = find(id)) {
        notify(record, -1);
        std::vector<std::uint32_t> &words = buckets_[bucketOf(id)];
        std::uint32_t &shape = words[record.begin() - words.data() + ExtentRecord::kShape];
        shape = (shape & ~mask) | bits;
        notify(record, 1);
    }
}

std::size_t ExtentRecords::memoryBytes() const {
    std::size_t bytes = 0;
    for (const std::vector<std::uint32_t> &words : buckets_) {
        bytes += words.capacity() * sizeof(std::uint32_t);
    }
    return bytes;
}

void ExtentRecords::notify(ExtentRecord record, int sign) const {
    if (observer) {
        observer(bucketOf(record.id()), record, sign);
    }
}

}  // namespace stowage
