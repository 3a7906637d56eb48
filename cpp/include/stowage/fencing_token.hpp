#ifndef STOWAGE_FENCING_TOKEN_HPP
#define STOWAGE_FENCING_TOKEN_HPP

#include <cstdint>

namespace stowage {

/// Orders an extent manager's requests to its storage daemons, which check it with a SegmentFence. The default value stands for a
/// manager without fencing. A daemon accepts that only until it has seen another token.
struct FencingToken {
    std::int64_t epoch = 0;     ///< Grows with each start of the extent manager, also after its table or the server was restored.
    std::int64_t sequence = 0;  ///< Grows with each token of that process.
};

}  // namespace stowage

#endif
