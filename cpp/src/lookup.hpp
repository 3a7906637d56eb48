#pragma once

#include "datagram_socket.hpp"

#include <memory>

namespace stowage {

/// Where a name leads.
struct NameAnswer {
    std::vector<SocketAddress> addresses;
    std::string why;  ///< There are none.
};

/// Never waits: null while the name service has not answered yet. Another thread asks it, and all clients of a process share a
/// question and its answer. A name that was answered before is known at once, and looked up again meanwhile: ask for each use, and a
/// host that has moved is found. An address needs no thread. Thread-safe.
std::shared_ptr<const NameAnswer> lookUp(const Endpoint &endpoint);

}  // namespace stowage
