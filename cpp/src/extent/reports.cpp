#include "reports.hpp"

namespace stowage {
namespace {

/// The server remembers so many, to know one that comes twice.
constexpr std::size_t kMaxDeltasInFlight = 16;

constexpr std::int64_t kMaxSegmentsOfDelta = std::numeric_limits<std::int32_t>::max();

/// A sum, so that neither the order of the rows matters nor how they are cut into fragments.
std::uint64_t checksumOf(const std::vector<Row> &rows) {
    constexpr std::uint64_t kGolden = 0x9E3779B97F4A7C15;
    std::uint64_t sum = 0;
    for (const auto &[key, holding] : rows) {
        std::uint64_t word = mix(kGolden ^ key.packed) * kGolden;
        for (const std::int64_t figure : {holding.segments, holding.bytes, holding.rxSegments, holding.rxBytes}) {
            word = mix(word ^ static_cast<std::uint64_t>(figure)) * kGolden;
        }
        sum += word;
    }
    return sum;
}

}  // namespace

void Reports::diverge() {
    queue_.clear();
    isInStep_ = false;
    hasDiverged_ = true;
}

void Reports::raise() { ledger_.open(std::max(ledger_.version(), floor_) + 1); }

void Reports::change(Delta::Kind kind, const Segment &segment, std::int64_t count) {
    const std::int64_t bytes = count * segment.bytes;
    const Holding by = kind == Delta::Kind::RxDone   ? Holding{count, bytes, -count, -bytes}
                       : kind == Delta::Kind::RxGone ? Holding{0, 0, -count, -bytes}
                                                     : segmentsLike(segment, -count);
    if (!ledger_.change(segment, by) || !isInStep_) {
        return;
    }
    // Only the same thing twice in a row is merged. A thin segment that comes and one that goes do not cancel out: the one that
    // comes has never been measured.
    const RowKey key(segment.chunk, segment.spaceClass);
    Delta *const last = queue_.empty() ? nullptr : &queue_.back();
    if (last != nullptr && last->kind == kind && last->key.packed == key.packed && last->segments + count <= kMaxSegmentsOfDelta) {
        last->segments += count;
        last->bytes += bytes;
    } else if (queue_.size() < settings_.maxQueuedDeltas && count <= kMaxSegmentsOfDelta) {
        queue_.push_back({kind, key, count, bytes});
    } else {
        diverge();
    }
}

void Reports::onConnected(std::int64_t version) {
    if (isInStep_ && version != ledger_.baseVersion()) {
        diverge();
    }
}

void Reports::onDisconnected() {
    if (!isIdle()) {
        abort();
    }
    intervalEnd_.reset();
    backoff_.endPause();
    backoff_.onSuccess();
    expireDeltas(Time::max());
}

bool Reports::onReply(const reply::Verdict &verdict, Time now) {
    if (deltasInFlight_.count(verdict.request) != 0) {
        endDelta(verdict.request, verdict);
    } else if (!std::binary_search(fragments_.begin(), fragments_.end(), verdict.request)) {
        return false;
    } else if (verdict.result != ResultCode::OK) {
        fail(verdict, now);
    } else if (state_ == State::AwaitReply && verdict.request == fragments_.back()) {
        state_ = State::Idle;
        fragments_.clear();
        acceptedVersion_ = version_;
        backoff_.onSuccess();
        tell(settings_.onReported, version_, rows_.size());
    }
    return true;
}

int Reports::expireDeltas(Time now) {
    int count = 0;
    for (; !deltasInFlight_.empty() && deltasInFlight_.begin()->second.deadline <= now; count++) {
        endDelta(deltasInFlight_.begin()->first, {});
    }
    return count;
}

/// One that a later report covers does not matter any more.
void Reports::endDelta(std::int64_t request, const reply::Verdict &verdict) {
    const std::int64_t version = deltasInFlight_.extract(request).mapped().version;
    if (verdict.result != ResultCode::OK) {
        if (version == ledger_.baseVersion()) {
            diverge();
        }
        tell(settings_.onReportFailed, verdict.refusal(settings_.id));
    }
}

/// What happens while a report is on its way is a change of that report, and waits until it has taken effect.
int Reports::sendDeltas(Time now) {
    int count = 0;
    for (; !queue_.empty() && !isFolded() && deltasInFlight_.size() < kMaxDeltasInFlight; count++) {
        const std::size_t maxRows = std::clamp<std::size_t>(settings_.maxRowsPerMessage, 2, outbox_.maxEntries());
        auto end = queue_.begin();
        for (std::size_t rows = 0; end != queue_.end() && (rows += end->kind == Delta::Kind::MadeThin ? 2 : 1) <= maxRows;) {
            ++end;
        }
        const Offer offer = outbox_.delta(ledger_.baseVersion(), {queue_.begin(), end});
        if (!offer) {
            break;
        }
        deltasInFlight_[offer.request] = {ledger_.baseVersion(), now + settings_.requestTimeout};
        queue_.erase(queue_.begin(), end);
    }
    return count;
}

int Reports::poll(Time now, const std::function<bool(std::int64_t)> &isAnyBelow) {
    switch (state_) {
        case State::Idle: return raiseIfDue(now) ? 1 + foldIfEnded(isAnyBelow) : 0;
        case State::Waiting: return foldIfEnded(isAnyBelow);
        case State::AwaitReply:
            if (now < deadline_) {
                return 0;
            }
            fail({}, now);
            return 1;
        default: return sendFragment(now);
    }
}

bool Reports::raiseIfDue(Time now) {
    if (!intervalEnd_) {
        intervalEnd_ = now + settings_.reportInterval;
    }
    const std::int64_t effects = requestsSent_ + ledger_.changeCount();
    const bool isIntervalOver = settings_.reportInterval.count() > 0 && now >= *intervalEnd_;
    if (!(isDue() || (isIntervalOver && effects != effectsAtRaise_)) || backoff_.isPausing(now)) {
        return false;
    }
    raise();
    version_ = ledger_.version();
    isWanted_ = false;
    effectsAtRaise_ = effects;
    intervalEnd_ = now + settings_.reportInterval;
    state_ = State::Waiting;
    return true;
}

/// Deltas in flight are not waited for: the server takes them first, and the report replaces what they did.
bool Reports::foldIfEnded(const std::function<bool(std::int64_t)> &isAnyBelow) {
    if (isAnyBelow(version_) || !queue_.empty()) {
        return false;
    }
    rows_ = ledger_.fold(version_);
    rowsSent_ = 0;
    isInStep_ = true;
    hasDiverged_ = false;
    state_ = State::Begin;
    return true;
}

bool Reports::sendFragment(Time now) {
    const std::size_t count =
        state_ == State::Rows ? std::min({rows_.size() - rowsSent_, settings_.maxRowsPerMessage, outbox_.maxEntries()}) : 0;
    const Offer offer = state_ == State::Begin  ? outbox_.beginReport(version_)
                        : state_ == State::Rows ? outbox_.reportRows(version_, &rows_[rowsSent_], count, settings_.localBytes)
                                                : outbox_.endReport(version_, checksumOf(rows_), rows_.size(),
                                                                    settings_.extentWidths ? settings_.extentWidths() : 0);
    if (!offer) {
        return false;
    }
    fragments_.push_back(offer.request);
    rowsSent_ += count;
    state_ = state_ == State::End ? State::AwaitReply : rowsSent_ < rows_.size() ? State::Rows : State::End;
    // Large reports wait behind each other, so one timeout could fail them all, and every retry too.
    constexpr std::size_t kRowsPerTimeout = 4096;
    constexpr std::size_t kMaxTimeouts = 24;
    const auto extra = static_cast<int>(std::clamp<std::size_t>(rowsSent_ / kRowsPerTimeout, 1, kMaxTimeouts)) - 1;
    deadline_ = now + settings_.requestTimeout + extra * std::min<std::chrono::nanoseconds>(settings_.requestTimeout, std::chrono::hours(1));
    return true;
}

/// The report did not take effect, or nobody knows.
void Reports::abort() {
    if (isFolded()) {
        diverge();
    }
    state_ = State::Idle;
    fragments_.clear();
    isWanted_ = true;
}

void Reports::fail(const reply::Verdict &verdict, Time now) {
    abort();
    backoff_.onFailure(now);
    if (verdict.result == ResultCode::STALE_VERSION) {
        raiseFloor(verdict.expected);
    }
    tell(settings_.onReportFailed, verdict.refusal(settings_.id));
}

}  // namespace stowage
