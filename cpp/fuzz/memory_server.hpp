#ifndef STOWAGE_FUZZ_MEMORY_SERVER_HPP
#define STOWAGE_FUZZ_MEMORY_SERVER_HPP

#include "../src/datagram_seal.hpp"
#include "../src/datagram_socket.hpp"
#include "input.hpp"

#include <deque>
#include <map>

namespace stowage::fuzz {

/// The other end of all the client's sockets. It adds what a fuzzer cannot guess: correlation IDs, streams and seals.
class MemoryServer {
public:
    struct Packet {
        SocketAddress source;
        std::string bytes;
    };

    /// One socket of the client.
    struct Socket {
        SocketAddress peer;
        std::deque<Packet> unread;
        bool isClosed = false;
    };

    /// The sockets of the process use the one server that exists.
    static MemoryServer &current();

    MemoryServer();
    ~MemoryServer();
    MemoryServer(const MemoryServer &) = delete;
    MemoryServer &operator=(const MemoryServer &) = delete;

    /// Returns a descriptor that no real file has.
    int open();
    Socket &socket(int descriptor) { return sockets_.at(descriptor); }

    void onDatagram(int descriptor, const SocketAddress &member, std::string datagram);

    /// The bytes are whole frames with their framing.
    void onStreamBytes(int descriptor, std::string_view bytes);

    /// Does nothing if the client has sent no such request.
    void send(const Step &step);

private:
    struct Request {
        int descriptor = 0;
        SocketAddress member;
        bool isOverTls = false;
        std::uint32_t stream = 0;
        std::string sealHeader;  ///< What preceded the frame in a sealed datagram.
        std::int64_t correlationId = 0;
    };

    void record(Request request, std::string frame);
    void sendOnStream(const Request &request, const Step &step, std::string frame);
    void sendDatagram(const Request &request, const Step &step, std::string frame);
    std::string sealed(const Request &request, const std::string &frame);

    std::map<int, Socket> sockets_;
    std::map<std::uint8_t, Request> lastRequests_;
    Nonce nonce_{};
    std::uint32_t sender_ = 0;
    std::int64_t sequence_ = 0;
};

}  // namespace stowage::fuzz

#endif
