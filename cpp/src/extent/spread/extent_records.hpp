#ifndef STOWAGE_EXTENT_RECORDS_HPP
#define STOWAGE_EXTENT_RECORDS_HPP

#include <stowage/space.hpp>

#include <algorithm>
#include <unordered_map>

namespace stowage {

/// One extent in a bucket of ExtentRecords; valid until that bucket changes.
///
///     | id, high | id, low | shape | chunk ordinal of each segment ... | if attached: node | zone |
///
/// The shape, from the lowest bit: segments (6), needed (6), tier (1), refusal mark (16), three flags.
class ExtentRecord {
public:
    static constexpr int kShape = 2, kSegments = 3;
    static constexpr int kNeededShift = 6, kTierShift = 12, kMarkShift = 13;
    static constexpr std::uint32_t kMaxWidth = 63;
    static constexpr std::uint32_t kMarkMask = 0xFFFFU << kMarkShift;
    static constexpr std::uint32_t kAttached = 1U << 29, kMayFollow = 1U << 30, kLocalityRefused = 1U << 31;
    static constexpr std::uint32_t kStale = 1U << 31;  ///< In a segment's word.

    explicit ExtentRecord(const std::uint32_t *words) : words_(words) {}

    /// False for an extent that was not found.
    explicit operator bool() const { return words_ != nullptr; }

    [[nodiscard]] const std::uint32_t *begin() const { return words_; }
    [[nodiscard]] const std::uint32_t *endOfSegments() const { return words_ + kSegments + width(); }
    [[nodiscard]] const std::uint32_t *end() const { return endOfSegments() + (has(kAttached) ? 2 : 0); }

    [[nodiscard]] std::uint64_t id() const { return std::uint64_t{words_[0]} << 32 | words_[1]; }
    [[nodiscard]] int width() const { return static_cast<int>(words_[kShape] & kMaxWidth); }
    [[nodiscard]] int needed() const { return static_cast<int>(words_[kShape] >> kNeededShift & kMaxWidth); }
    [[nodiscard]] Tier::Value tier() const { return Tier::Value(words_[kShape] >> kTierShift & 1); }
    [[nodiscard]] std::uint16_t mark() const { return static_cast<std::uint16_t>(words_[kShape] >> kMarkShift); }
    [[nodiscard]] bool has(std::uint32_t flag) const { return (words_[kShape] & flag) != 0; }
    [[nodiscard]] std::uint32_t node() const { return has(kAttached) ? endOfSegments()[0] : 0; }
    [[nodiscard]] std::uint32_t zone() const { return has(kAttached) ? endOfSegments()[1] : 0; }
    [[nodiscard]] std::uint32_t ordinal(int segment) const { return words_[kSegments + segment] & ~kStale; }
    [[nodiscard]] bool isStale(int segment) const { return (words_[kSegments + segment] & kStale) != 0; }

private:
    const std::uint32_t *words_;
};

/// The storage of an ExtentIndex. Chunks are numbered densely by ordinals, so that a FleetView can use arrays.
class ExtentRecords {
public:
    static constexpr std::size_t kBuckets = 4'096;

    /// Called with -1 before a record changes or is removed, and with 1 after it has changed or was added.
    std::function<void(std::size_t bucket, ExtentRecord, int sign)> observer;

    /// How many replicas a write needs; 0 for half of them.
    int writeQuorum = 0;

    /// How many segments a write needs beyond those that a read needs.
    [[nodiscard]] int writeMargin(ExtentRecord record) const {
        if (record.needed() > 1) {
            return 0;
        }
        return (writeQuorum == 0 ? (record.width() + 1) / 2 : std::min(writeQuorum, record.width())) - 1;
    }

    /// Sixteen consecutive ids share a bucket, so that new extents do not each miss the cache.
    static std::size_t bucketOf(std::uint64_t id) { return static_cast<std::size_t>((id >> 4U) * 0x9E3779B97F4A7C15 >> 52); }

    [[nodiscard]] ExtentRecord find(std::uint64_t id) const;

    /// The action must not change the bucket.
    template <typename Action>
    void forEach(std::size_t bucket, Action action) const {
        const std::vector<std::uint32_t> &words = buckets_[bucket];
        for (const std::uint32_t *at = words.data(); at != words.data() + words.size(); at = ExtentRecord(at).end()) {
            action(ExtentRecord(at));
        }
    }

    /// Adds or replaces an extent, given by its words up to the last segment.
    void put(std::vector<std::uint32_t> record, std::uint32_t node, std::uint32_t zone, bool mayFollow);
    void remove(std::uint64_t id);

    /// Replaces bits of an extent's shape, if it exists.
    void changeShape(std::uint64_t id, std::uint32_t mask, std::uint32_t bits);

    /// Assigns one if the chunk has none yet.
    std::uint32_t ordinal(std::uint32_t chunk) { return ordinals_.try_emplace(chunk, ordinals()).first->second; }
    [[nodiscard]] std::uint32_t ordinals() const { return static_cast<std::uint32_t>(ordinals_.size()); }

    [[nodiscard]] std::size_t memoryBytes() const;

private:
    void notify(ExtentRecord record, int sign) const;

    std::vector<std::vector<std::uint32_t>> buckets_{kBuckets};
    std::unordered_map<std::uint32_t, std::uint32_t> ordinals_;
};

}  // namespace stowage

#endif
