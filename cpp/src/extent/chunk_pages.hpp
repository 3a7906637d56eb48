#ifndef STOWAGE_CHUNK_PAGES_HPP
#define STOWAGE_CHUNK_PAGES_HPP

#include "common.hpp"
#include "outbox.hpp"
#include "replies.hpp"

#include <stowage/chunk_listing.hpp>

#include <deque>

namespace stowage {

/// The ChunkListing of a session: requests the pages, and passes them to the listeners.
class ChunkPages final : public ChunkListing {
public:
    explicit ChunkPages(Outbox &outbox) : outbox_(outbox) {}

    void subscribe(Listener listener) override;
    void refresh() override { isOutdated_ = true; }
    [[nodiscard]] bool isReading() const override { return isReading_; }

    /// From the first page of the latest listing, so no row is older. 0 below feature level 4.
    [[nodiscard]] std::int64_t safetyVersion() const { return safetyVersion_; }
    [[nodiscard]] std::int64_t topologyVersion() const { return topologyVersion_; }

    /// Events may have been missed.
    void restart();
    int poll(Time now);
    void onSafetyVersion(std::int64_t version);
    void onStateChanged(const ChunkStatus &chunk);

    /// False if the page answers another query.
    bool onReply(const reply::Chunks &page);

private:
    template <typename Function, typename Argument>
    void notify(Function Listener::*function, const Argument &argument);

    Outbox &outbox_;
    std::deque<Listener> listeners_;
    std::set<std::uint32_t> listed_;
    bool isOutdated_ = true;
    bool isReading_ = false;
    bool isFirst_ = true;
    std::uint32_t after_ = 0;
    Awaited awaited_;
    std::int64_t safetyVersion_ = 0;
    std::int64_t topologyVersion_ = 0;
};

}  // namespace stowage

#endif
