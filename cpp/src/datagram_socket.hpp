#pragma once

#include <sys/socket.h>

#include <cstddef>
#include <cstring>
#include <string>
#include <vector>

namespace stowage {

/// An address of a server.
struct SocketAddress {
    sockaddr_storage bytes{};
    socklen_t length = 0;

    /// Whether what is sent here is answered from there.
    [[nodiscard]] bool answersFrom(const SocketAddress &source) const;
};

/// Splits "host:5708" or "[fd00::1]:5708". Throws std::invalid_argument where it is neither.
struct Endpoint {
    explicit Endpoint(const std::string &text);

    /// Splits one or several, with commas between them.
    static std::vector<Endpoint> parse(const std::string &text);

    std::string host;
    std::string port;
};

/// A non-blocking UDP socket that asks several addresses, and then speaks with one.
class DatagramSocket {
public:
    enum class Result {
        Done,
        Again,        ///< There is nothing to be had, or no room.
        Unreachable,  ///< Nobody listens there, or did not when the last datagram came: it is lost.
        Failed,       ///< See failure().
    };

    DatagramSocket() = default;
    ~DatagramSocket() { close(); }
    DatagramSocket(const DatagramSocket &) = delete;
    DatagramSocket &operator=(const DatagramSocket &) = delete;

    /// Opens a socket of a family that reaches these addresses, unless the one that there is does.
    Result open(const std::vector<SocketAddress> &addresses);

    Result sendTo(const SocketAddress &address, const char *datagram, std::size_t length);

    /// From now on it speaks with this address alone.
    Result connect(const SocketAddress &address);

    Result send(const char *datagram, std::size_t length);
    Result receive(char *datagram, std::size_t capacity, std::size_t &length, SocketAddress *source = nullptr);
    void close();

    [[nodiscard]] int descriptor() const { return descriptor_; }
    [[nodiscard]] std::string failure() const { return std::strerror(error_); }

private:
    Result fail();

    int descriptor_ = -1;
    bool isIpv6_ = false;
    bool wasIpv6Wanted_ = false;
    int error_ = 0;
};

}  // namespace stowage
