#ifndef STOWAGE_POOL_MODE_LISTING_HPP
#define STOWAGE_POOL_MODE_LISTING_HPP

#include "common.hpp"
#include "outbox.hpp"
#include "replies.hpp"

namespace stowage {

/// Lists the modes of all pools for onPoolModes, page by page: in each session, and whenever the server's modes version changes.
class PoolModeListing {
public:
    PoolModeListing(const Settings &settings, Outbox &outbox) : settings_(settings), outbox_(outbox) {}

    void onVersion(std::int64_t version) { version_ = version; }

    void onDisconnected() {
        version_ = listedVersion_ = 0;
        isReading_ = false;
        awaited_ = {};
    }

    int poll(Time now) {
        if (!isReading_ && version_ != listedVersion_ && settings_.onPoolModes) {
            isReading_ = true;
            listedVersion_ = version_;
            after_ = 0;
        }
        if (!isReading_ || (awaited_.request != 0 && now - awaited_.sent < kPageTimeout)) {
            return 0;
        }
        awaited_ = {outbox_.queryPools(after_).request, now};
        return awaited_.request == 0 ? 0 : 1;
    }

    void onReply(const reply::Pools &page) {
        if (!awaited_.is(page.request) || page.result != ResultCode::OK) {
            return;
        }
        awaited_ = {};
        after_ = page.next;
        isReading_ = after_ != 0;
        for (const auto &[pool, modes] : page.rows) {
            settings_.onPoolModes(pool, modes);
        }
    }

private:
    const Settings &settings_;
    Outbox &outbox_;
    std::int64_t version_ = 0;        ///< The server's; 0 until it is known in this session, and below feature level 4.
    std::int64_t listedVersion_ = 0;  ///< When the last listing began. A change during a listing causes another.
    bool isReading_ = false;
    std::uint32_t after_ = 0;
    Awaited awaited_;
};

}  // namespace stowage

#endif
