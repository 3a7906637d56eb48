#include "ledger.hpp"

namespace stowage {
namespace {

void add(Holding &to, const Holding &more) {
    to.segments += more.segments;
    to.bytes += more.bytes;
    to.rxSegments += more.rxSegments;
    to.rxBytes += more.rxBytes;
}

void add(Holding &to, const std::map<RowKey, Holding> &rows, RowKey key) {
    if (const auto row = rows.find(key); row != rows.end()) {
        add(to, row->second);
    }
}

void add(std::map<RowKey, Holding> &rows, RowKey key, const Holding &more) {
    Holding &row = rows[key];
    add(row, more);
    if ((row.segments | row.bytes | row.rxSegments | row.rxBytes) == 0) {
        rows.erase(key);
    }
}

void requireLeft(Holding held, const Holding &by, RowKey key, std::int64_t asOf) {
    const auto isSound = [](std::int64_t count, std::int64_t bytes) { return count == 0 ? bytes == 0 : count > 0 && bytes > 0; };
    Holding left = held;
    add(left, by);
    if (!isSound(left.segments, left.bytes) || !isSound(left.rxSegments, left.rxBytes)) {
        throw std::invalid_argument("the ledger does not hold that: as of space version " + std::to_string(asOf) + ", chunk " +
                                    std::to_string(key.chunk()) + " has " + std::to_string(held.segments) + " segments of " +
                                    std::to_string(held.bytes) + " bytes and " + std::to_string(held.rxSegments) +
                                    " destinations in class " + std::to_string(key.spaceClass().number()));
    }
}

}  // namespace

void Ledger::open(std::int64_t version) { open_[version]; }

bool Ledger::change(const Segment &segment, const Holding &by) {
    if (segment.chunk == 0 || segment.bytes <= 0 || segment.spaceClass.number() > 7) {
        throw std::invalid_argument("a segment needs a chunk, a space class and a size");
    }
    const bool isCovered = !isStarted() || segment.version < baseVersion();
    if (!isCovered && !isOpen(segment.version)) {
        throw std::invalid_argument("space version " + std::to_string(segment.version) +
                                    " was never in use; segments from before a restart have version 0");
    }
    const RowKey key(segment.chunk, segment.spaceClass);
    Holding sum;
    add(sum, base_, key);
    if (isCovered) {
        requireLeft(sum, by, key, baseVersion());
    }
    for (const auto &[version, changes] : open_) {
        add(sum, changes, key);
        if (version >= segment.version) {
            requireLeft(sum, by, key, version);
        }
    }
    add(isCovered ? base_ : open_[segment.version], key, by);
    changeCount_++;
    return isCovered;
}

std::vector<Row> Ledger::fold(std::int64_t version) {
    for (; open_.begin()->first < version; open_.erase(open_.begin())) {
        for (const auto &[key, change] : open_.begin()->second) {
            add(base_, key, change);
        }
    }
    std::vector<Row> rows;
    rows.reserve(base_.size());
    for (const auto &[key, holding] : base_) {
        rows.push_back({key, holding});
    }
    return rows;
}

Holding Ledger::held(RowKey key) const {
    Holding sum;
    add(sum, base_, key);
    for (const auto &each : open_) {
        add(sum, each.second, key);
    }
    return sum;
}

}  // namespace stowage
