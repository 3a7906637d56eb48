#ifndef STOWAGE_ECHO_PACKET_HPP
#define STOWAGE_ECHO_PACKET_HPP

#include "ip_address.hpp"

#include <arpa/inet.h>
#include <sys/socket.h>

#include <array>
#include <cstring>

namespace stowage {

/// | "STWE" | version 1 | kind | 0 0 | sequence (8) | sender's time in ns (8) |, with the highest byte first.
struct EchoPacket {
    static constexpr std::size_t kLength = 24, kKind = 5, kSequence = 8, kSent = 16;
    static constexpr std::uint8_t kQuestion = 1, kAnswer = 2;

    /// One more byte, to recognise a packet that is too long.
    std::array<std::uint8_t, kLength + 1> bytes{'S', 'T', 'W', 'E', 1, kQuestion};

    [[nodiscard]] bool hasMagic() const { return std::memcmp(bytes.data(), EchoPacket{}.bytes.data(), kKind) == 0; }

    [[nodiscard]] std::uint64_t get(std::size_t offset) const {
        std::uint64_t value = 0;
        for (std::size_t i = 0; i < 8; i++) {
            value = value << 8 | bytes[offset + i];
        }
        return value;
    }

    void put(std::size_t offset, std::uint64_t value) {
        for (std::size_t i = 0; i < 8; i++) {
            bytes[offset + i] = static_cast<std::uint8_t>(value >> (56 - 8 * i));
        }
    }
};

struct EchoAddress {
    EchoAddress() = default;

    EchoAddress(const std::string &ip, std::uint16_t port) {
        const std::string text = formatIp(parseIp(ip));
        if (inet_pton(AF_INET, text.c_str(), &v4.sin_addr) == 1) {
            v4.sin_family = AF_INET;
            v4.sin_port = htons(port);
            length = sizeof v4;
        } else {
            v6 = {};
            inet_pton(AF_INET6, text.c_str(), &v6.sin6_addr);
            v6.sin6_family = AF_INET6;
            v6.sin6_port = htons(port);
        }
    }

    bool operator<(const EchoAddress &other) const {
        return length != other.length ? length < other.length : std::memcmp(&any, &other.any, length) < 0;
    }

    union {
        sockaddr_in6 v6{};
        sockaddr_in v4;
        sockaddr any;
    };
    socklen_t length = sizeof v6;
};

}  // namespace stowage

#endif
