#ifndef STOWAGE_CHUNK_LISTING_HPP
#define STOWAGE_CHUNK_LISTING_HPP

#include <stowage/space.hpp>

#include <set>

namespace stowage {

/// Lists all chunks with their failure domains, page by page: in each new session, every minute, and when the server announces a
/// change. Pages and events arrive in the server's order, so the later one is right. Sends nothing before the first subscribe().
class ChunkListing {
public:
    /// The functions that are set are called by poll().
    struct Listener {
        std::function<void(const ChunkInfo &)> onChunk;
        /// The last page has arrived. Any chunk that is not among the ids was removed.
        std::function<void(const std::set<std::uint32_t> &ids)> onListed;
        std::function<void(const ChunkStatus &)> onStateChanged;
    };

    /// Adds a listener, and lists the chunks for it.
    virtual void subscribe(Listener listener) = 0;

    /// Lists the chunks again soon, after any listing that is in progress.
    virtual void refresh() = 0;

    [[nodiscard]] virtual bool isReading() const = 0;

protected:
    ~ChunkListing() = default;
};

}  // namespace stowage

#endif
