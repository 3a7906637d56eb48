#include "extent_spread.hpp"

#include "../common.hpp"

namespace stowage {

ExtentSpread::ExtentSpread(const FleetView &view, ExtentRecord record)
    : view_(view),
      id_(record.id()),
      width_(record.width()),
      needed_(record.needed()),
      tier_(record.tier()),
      node_(needed_ == 1 ? record.node() : 0),
      zone_(record.zone()) {
    for (int i = 0; i < width_; i++) {
        const FleetView::Chunk &chunk = view.chunk(record.ordinal(i));
        pool_ = pool_ != 0 ? pool_ : chunk.domains[level::kPool];
        stoppingAny_ |= chunk.stopping;
        if (!record.isStale(i) && chunk.isReachable()) {
            copies_[count_] = &chunk;
            isLocal_ |= isOnNode(count_);
            zoneSurplus_ += isInZone(count_) ? 1 : 0;
            count_++;
        }
    }
    for (int at = level::kChunk; at < level::kCount; at++) {
        group(at);
    }
    rule_ = &view.ruleDomains(pool_);
    meetsRule_ = !rule_->hasRule() || leftAfterWorstLoss(record) >= needed_;
    zoneSurplus_ -= zoneShare();
}

/// How many current segments remain without the domain that has most of them.
int ExtentSpread::leftAfterWorstLoss(ExtentRecord record) const {
    int current = 0;
    int most = 0;
    for (int i = 0; i < width_; i++) {
        if (record.isStale(i)) {
            continue;
        }
        current++;
        const FleetView::Chunk &chunk = view_.chunk(record.ordinal(i));
        if (chunk.domains[level::kPool] == 0) {
            continue;
        }
        int inDomain = 1;
        for (int other = 0; other < i; other++) {
            const bool isInDomain = view_.chunk(record.ordinal(other)).domains[rule_->level()] == chunk.domains[rule_->level()];
            inDomain += isInDomain && !record.isStale(other) ? 1 : 0;
        }
        most = std::max(most, inDomain);
    }
    return current - most;
}

/// A majority, or one of two, if the survival rule allows that.
int ExtentSpread::zoneShare() const {
    if (zone_ == 0) {
        return 0;
    }
    const int majority = std::min(width_ / 2 + 1, std::max(1, width_ - 1));
    return rule_->hasRule() ? std::min(majority, ruleLimit() * rule_->inZone(zone_)) : majority;
}

void ExtentSpread::group(int at) {
    for (int copy = 0; copy < count_; copy++) {
        std::uint8_t first = 0;
        while (first < copy && domain(first, at) != domain(copy, at)) {
            first++;
        }
        firsts_[at][copy] = first;
        sizes_[at][first]++;
        isShared_ |= first != copy;
    }
}

bool ExtentSpread::isAtRest() const {
    return !isDegraded() && std::all_of(copies_, copies_ + count_, [this](const FleetView::Chunk *chunk) {
        return chunk->status.adminState == AdminState::IN_USE && chunk->domains[level::kPool] == pool_;
    });
}

int ExtentSpread::survives(int at) const {
    int largest = 0;
    int second = 0;
    int third = 0;
    for (int copy = 0; copy < count_; copy++) {
        const int copies = sizes_[at][copy];
        third = std::max(third, std::min(second, copies));
        second = std::max(second, std::min(largest, copies));
        largest = std::max(largest, copies);
    }
    const int spare = count_ - needed_;
    if (largest > spare) {
        return 0;
    }
    return largest + second > spare ? 1 : largest + second + third > spare ? 2 : kMostLosses;
}

unsigned ExtentSpread::stopping() const {
    if (!isReadable()) {
        return stoppingAny_;
    }
    unsigned checks = 0;
    for (int copy = 0; copy < count_; copy++) {
        checks |= copies_[copy]->stopping;
    }
    return checks;
}

int ExtentSpread::spareAfterStop(int check, bool onlyVerified) const {
    const auto stays = [&](const FleetView::Chunk *chunk) {
        return (chunk->stopping >> check & 1) == 0 && chunk->status.isolation != Isolation::MAINTENANCE &&
               (!onlyVerified || chunk->isVerified);
    };
    return static_cast<int>(std::count_if(copies_, copies_ + count_, stays)) - needed_;
}

std::uint32_t ExtentSpread::spreadMove(int attempt) const {
    const int forRule = copyForRule();
    if (forRule == kNone) {
        return moveApartFromRule(attempt);
    }
    return attempt == 0 ? domain(forRule, level::kChunk) : moveApartFromRule(attempt - 1);
}

/// A copy in the domain that exceeds the survival rule the most, if an open domain would then have fewer than that one has now.
int ExtentSpread::copyForRule() const {
    if (meetsRule_ || !isAtRest()) {
        return kNone;
    }
    const int at = rule_->level();
    const int start = static_cast<int>(indexByHash(id_, count_));
    int best = start;
    for (int i = 1; i < count_; i++) {
        const int copy = (start + i) % count_;
        const int more = size(copy, at) - size(best, at);
        best = more > 0 || (more == 0 && goesFirst(copy, best)) ? copy : best;
    }
    int destinations = size(best, at) > 1 ? static_cast<int>(rule_->openNodes[tier_].size()) : 0;
    for (int copy = 0; copy < count_; copy++) {
        if (isFirst(copy, at) && size(copy, at) + 1 >= size(best, at) && openNodesInRuleDomain(copy) > 0) {
            destinations--;
        }
    }
    return destinations > 0 ? best : kNone;
}

std::uint32_t ExtentSpread::moveApartFromRule(int attempt) const {
    const int best = bestCopy();
    if (best == kNone) {
        return 0;
    }
    if (attempt == 0) {
        return domain(best, level::kChunk);
    }
    if (lacksZoneShare()) {
        // Every segment outside the zone has the same destinations.
        return 0;
    }
    for (int copy = 0, left = attempt; copy < count_; copy++) {
        if (firstAlike(copy) == copy && copy != firstAlike(best) && gainsAnywhere(copy) && --left == 0) {
            return domain(copy, level::kChunk);
        }
    }
    return 0;
}

std::uint32_t ExtentSpread::localityMove(const std::function<double(std::uint32_t)> &fill) const {
    const FleetView::Chunk *const destination = view_.openChunk(pool_, tier_, node_);
    if (!isRemote() || destination == nullptr || !isAtRest()) {
        return 0;
    }
    std::uint32_t best = 0;
    for (int copy = 0; copy < count_; copy++) {
        const std::uint32_t chunk = domain(copy, level::kChunk);
        if (keepsSpread(copy, *destination) && (best == 0 || fill(chunk) > fill(best))) {
            best = chunk;
        }
    }
    return best;
}

/// Of the copies that could meet fewer siblings elsewhere, the most crowded one from the zone down: its move then helps at most
/// levels. The preferred zone's share comes first, and the local replica moves last.
int ExtentSpread::bestCopy() const {
    if (count_ == 0 || (!isShared_ && zoneSurplus_ >= 0) || !isAtRest()) {
        return kNone;
    }
    int best = kNone;
    // Each extent starts at another copy, so that equally crowded chunks give up equal shares.
    const int start = static_cast<int>(indexByHash(id_, count_));
    if (lacksZoneShare()) {
        for (int i = 0; i < count_; i++) {
            const int copy = (start + i) % count_;
            best = !isInZone(copy) && (best == kNone || goesFirst(copy, best)) ? copy : best;
        }
        return best;
    }
    for (int at = level::kPool; at >= level::kNode; at--) {
        for (int anchor = 0; anchor < count_; anchor++) {
            if (isFirst(anchor, at) && hasEmptyPart(anchor, at)) {
                best = mostCrowdedThatGains(anchor, at, start, best);
            }
        }
    }
    return best;
}

int ExtentSpread::mostCrowdedThatGains(int anchor, int at, int start, int known) const {
    int best = known;
    for (int i = 0; i < count_; i++) {
        const int copy = (start + i) % count_;
        if ((best == kNone || goesFirst(copy, best)) && gains(copy, anchor, at)) {
            best = copy;
        }
    }
    return best;
}

/// The first copy with the same destinations: on the same node, or in the same rack if each is alone in its brick.
int ExtentSpread::firstAlike(int copy) const {
    for (int other = 0; other < copy && size(copy, level::kBrick) == 1; other++) {
        if (size(other, level::kBrick) == 1 && firsts_[level::kRack][other] == firsts_[level::kRack][copy]) {
            return other;
        }
    }
    return firsts_[level::kNode][copy];
}

/// Whether the preferred zone lacks a copy, and has a node that could take one under the survival rule.
bool ExtentSpread::lacksZoneShare() const {
    if (zoneSurplus_ >= 0) {
        return false;
    }
    int empty = view_.openNodes(pool_, tier_, zone_);
    for (int copy = 0; copy < count_; copy++) {
        if (!isInZone(copy)) {
            continue;
        }
        if (rule_->hasRule() && size(copy, rule_->level()) >= ruleLimit()) {
            empty -= isFirst(copy, rule_->level()) ? openNodesInRuleDomain(copy) : 0;
        } else {
            empty -= isFirst(copy, level::kNode) && openParts(copy, level::kNode) > 0 ? 1 : 0;
        }
    }
    return empty > 0;
}

bool ExtentSpread::keepsSpread(int copy, const FleetView::Chunk &destination) const {
    for (int at = level::kNode; at <= level::kZone; at++) {
        int met = 0;
        for (int other = 0; other < count_; other++) {
            met += other != copy && domain(other, at) == destination.domains[at] ? 1 : 0;
        }
        if (met > size(copy, at) - 1) {
            return false;
        }
    }
    return destination.domains[level::kZone] == zone_ || mayLeaveZone(copy);
}

bool ExtentSpread::gainsAnywhere(int copy) const {
    for (int at = level::kPool; at >= level::kNode; at--) {
        for (int anchor = 0; anchor < count_; anchor++) {
            if (isFirst(anchor, at) && gains(copy, anchor, at) && hasEmptyPart(anchor, at)) {
                return true;
            }
        }
    }
    return false;
}

/// Whether a copy meets fewer siblings at one level, and more at none, in an empty part of another copy's domain.
bool ExtentSpread::gains(int copy, int anchor, int at) const {
    if (!mayLeaveZone(copy) && (at == level::kPool || !isInZone(anchor))) {
        return false;
    }
    bool isBetter = false;
    for (int each = level::kZone; each >= level::kNode; each--) {
        const int now = size(copy, each) - 1;
        const int then = each < at ? 0 : size(anchor, each) - (firsts_[each][anchor] == firsts_[each][copy] ? 1 : 0);
        if (then > now) {
            return false;
        }
        isBetter |= then < now;
    }
    return isBetter;
}

/// Whether the domain of a copy has a part, one level down, that takes segments and has no copy.
bool ExtentSpread::hasEmptyPart(int anchor, int at) const {
    int empty = openParts(anchor, at);
    for (int copy = anchor; copy < count_; copy++) {
        const bool isInside = at == level::kPool || firsts_[at][copy] == anchor;
        empty -= isInside && isFirst(copy, at - 1) && openParts(copy, at - 1) > 0 ? 1 : 0;
    }
    return empty > 0;
}

/// The more crowded one, but the local replica last.
bool ExtentSpread::goesFirst(int copy, int other) const {
    if (isOnNode(copy) != isOnNode(other)) {
        return isOnNode(other);
    }
    for (int at = level::kZone; at >= level::kNode; at--) {
        if (size(copy, at) != size(other, at)) {
            return size(copy, at) > size(other, at);
        }
    }
    return false;
}

}  // namespace stowage
