#include "chunk_pages.hpp"

namespace stowage {
namespace {

constexpr std::chrono::milliseconds kListingInterval = std::chrono::minutes(1);

/// Between two listings. While a fleet registers, the topology changes all the time.
constexpr std::chrono::milliseconds kListingPause{200};

/// One poll passes a whole page to the listeners.
constexpr std::uint32_t kPageSize = 128;

}  // namespace

/// A listener may subscribe another one, which then starts with the next listing.
template <typename Function, typename Argument>
void ChunkPages::notify(Function Listener::*function, const Argument &argument) {
    for (std::size_t i = 0, count = listeners_.size(); i < count; i++) {
        tell(listeners_[i].*function, argument);
    }
}

void ChunkPages::subscribe(Listener listener) {
    listeners_.push_back(std::move(listener));
    restart();
}

void ChunkPages::restart() {
    isFirst_ = true;
    isReading_ = false;
    awaited_.request = 0;
}

int ChunkPages::poll(Time now) {
    const auto since = now - awaited_.sent;
    if (!isReading_) {
        if (listeners_.empty() || (!isFirst_ && since < (isOutdated_ ? kListingPause : kListingInterval))) {
            return 0;
        }
        isReading_ = true;
        isFirst_ = isOutdated_ = false;
        after_ = 0;
        listed_.clear();
    }
    if (awaited_.request != 0 && since < kPageTimeout) {
        return 0;
    }
    awaited_ = {outbox_.queryChunks(after_, kPageSize).request, now};
    return awaited_.request == 0 ? 0 : 1;
}

void ChunkPages::onSafetyVersion(std::int64_t version) {
    // A first page that is still awaited will be newer than this event.
    const bool isCovered = isReading_ && after_ == 0;
    isOutdated_ |= version > safetyVersion_ && !isCovered;
}

void ChunkPages::onStateChanged(const ChunkStatus &chunk) { notify(&Listener::onStateChanged, chunk); }

bool ChunkPages::onReply(const reply::Chunks &page) {
    if (!awaited_.is(page.request) || page.result != ResultCode::OK) {
        return false;
    }
    awaited_.request = 0;
    if (after_ == 0) {
        safetyVersion_ = page.safetyVersion;
        topologyVersion_ = page.topologyVersion;
    }
    after_ = page.next;
    for (const ChunkInfo &row : page.rows) {
        listed_.insert(row.status.chunk);
        notify(&Listener::onChunk, row);
    }
    if (after_ == 0 && std::exchange(isReading_, false)) {
        notify(&Listener::onListed, listed_);
    }
    return true;
}

}  // namespace stowage
