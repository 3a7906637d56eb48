#include "descriptor.hpp"
#include "file_io.hpp"

#include <stowage/segment_fence.hpp>

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <map>
#include <mutex>
#include <set>

namespace stowage {
namespace fence {

/// The file with the epoch and its complement, both big-endian.
class EpochFile {
public:
    explicit EpochFile(const std::string &path) : path_(path), directory_(path.substr(0, path.rfind('/') + 1) + ".") {}

    [[nodiscard]] std::int64_t load() const {
        // A disk that is not mounted must not look like one that was never fenced.
        requireIo(access(directory_.c_str(), F_OK) == 0, "open the directory of", path_);
        const Descriptor file(open(path_.c_str(), O_RDONLY | O_CLOEXEC));
        if (file.number() < 0 && errno == ENOENT) {
            return 0;
        }
        requireIo(file.number() >= 0, "read", path_);
        std::string bytes(2 * kWordBytes, 0);
        transferAll(bytes, [&](char *at, std::size_t count) { return ::read(file.number(), at, count); }, "read", path_);
        const std::uint64_t epoch = decode(bytes.substr(0, kWordBytes));
        const std::uint64_t check = decode(bytes.substr(kWordBytes));
        // An interrupted first write can leave zeros.
        if (check != ~epoch && (epoch | check) != 0) {
            throw std::runtime_error(path_ + " is damaged; make sure that no replaced extent manager is running, then delete it");
        }
        return static_cast<std::int64_t>(epoch);
    }

    /// Writes within one sector and in place, so that it is atomic and also works on a full disk.
    void store(std::int64_t epoch) const {
        std::string bytes = encode(static_cast<std::uint64_t>(epoch)) + encode(~static_cast<std::uint64_t>(epoch));
        const Descriptor file(open(path_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0666));
        requireIo(file.number() >= 0, "write", path_);
        const auto write = [&](const char *at, std::size_t count) { return ::write(file.number(), at, count); };
        requireIo(transferAll(bytes, write, "write", path_) == bytes.size() && fsync(file.number()) == 0, "write", path_);
        const Descriptor parent(open(directory_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        requireIo(parent.number() >= 0 && fsync(parent.number()) == 0, "flush the directory of", path_);
    }

private:
    static constexpr std::size_t kWordBytes = 8;

    static std::uint64_t decode(const std::string &bytes) {
        std::uint64_t word = 0;
        for (const char byte : bytes) {
            word = word << 8 | static_cast<unsigned char>(byte);
        }
        return word;
    }

    static std::string encode(std::uint64_t word) {
        std::string bytes;
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes.push_back(static_cast<char>(word >> shift));
        }
        return bytes;
    }

    const std::string path_;
    const std::string directory_;
};

/// The sequences of the most recently changed segments of one epoch.
class Sequences {
public:
    using Name = std::pair<Tier::Value, std::uint64_t>;

    /// Returns false if a later request for the segment may have arrived.
    bool admit(const Name &name, std::int64_t sequence) {
        const auto found = byName_.find(name);
        const std::int64_t latest = found == byName_.end() ? floor_ : found->second;
        if (sequence < latest) {
            return false;
        }
        oldestFirst_.erase({latest, name});
        oldestFirst_.emplace(sequence, name);
        byName_[name] = sequence;
        if (byName_.size() > kMaxSegments) {
            const auto oldest = oldestFirst_.begin();
            floor_ = oldest->first;
            byName_.erase(oldest->second);
            oldestFirst_.erase(oldest);
        }
        return true;
    }

private:
    static constexpr std::size_t kMaxSegments = 1'024;

    std::map<Name, std::int64_t> byName_;
    std::set<std::pair<std::int64_t, Name>> oldestFirst_;
    std::int64_t floor_ = 0;  ///< The highest sequence that was forgotten. It applies to every segment without an entry.
};

}  // namespace fence

struct SegmentFence::State {
    static constexpr int kStripeBits = 6;

    struct Stripe {
        std::mutex mutex;
        fence::Sequences sequences;
    };

    explicit State(const std::string &path) : file(path), epoch(file.load()), storedEpoch(epoch.load()) {}

    /// Fibonacci hashing, so that ids with a common stride use all stripes.
    Stripe &stripeOf(std::uint64_t extent) { return stripes[extent * 0x9E3779B97F4A7C15 >> (64 - kStripeBits)]; }

    [[nodiscard]] bool needsStoring(std::int64_t next) const { return next > storedEpoch && next >= epoch; }

    void advance(std::int64_t next) {
        if (!needsStoring(next)) {
            return;
        }
        const std::lock_guard advancing(epochMutex);
        if (!needsStoring(next)) {
            return;
        }
        // From here on, changes of earlier epochs are rejected, and those of this one wait for epochMutex.
        epoch = next;
        for (Stripe &stripe : stripes) {
            const std::lock_guard idle(stripe.mutex);
            stripe.sequences = {};
        }
        file.store(next);
        storedEpoch = next;
    }

    const fence::EpochFile file;
    std::mutex epochMutex;
    std::atomic<std::int64_t> epoch;
    std::atomic<std::int64_t> storedEpoch;
    std::array<Stripe, 1 << kStripeBits> stripes;
};

SegmentFence::SegmentFence(const std::string &file) : state_(std::make_unique<State>(file)) {}
SegmentFence::~SegmentFence() = default;

std::int64_t SegmentFence::raise(std::int64_t epoch) {
    try {
        state_->advance(epoch);
    } catch (const std::system_error &) {  // NOLINT(bugprone-empty-catch): the next change retries, and reports the failure.
    }
    return state_->epoch;
}

void SegmentFence::checkEpoch(const FencingToken &token) const {
    const std::int64_t epoch = state_->epoch;
    if (token.epoch < epoch) {
        throw FencedError("this extent manager was replaced: its epoch is " + std::to_string(token.epoch) + ", and the disk's is " +
                          std::to_string(epoch));
    }
}

void SegmentFence::change(const FencingToken &token, Tier::Value tier, std::uint64_t extent, const std::function<void()> &apply) {
    state_->advance(token.epoch);
    State::Stripe &stripe = state_->stripeOf(extent);
    const std::lock_guard changing(stripe.mutex);
    checkEpoch(token);
    if (!stripe.sequences.admit({tier, extent}, token.sequence)) {
        throw FencedError("a newer request for extent " + std::to_string(extent) + " has superseded this one");
    }
    apply();
}

}  // namespace stowage
