#include "ip_address.hpp"

#include <arpa/inet.h>

#include <array>
#include <stdexcept>

namespace stowage {

IpWords parseIp(const std::string &text) {
    std::array<std::uint8_t, 16> bytes{};
    bytes[10] = bytes[11] = 0xFF;
    if (inet_pton(AF_INET, text.c_str(), &bytes[12]) != 1 && inet_pton(AF_INET6, text.c_str(), bytes.data()) != 1) {
        throw std::invalid_argument("'" + text + "' is not an IP address; write it like 10.0.0.1 or fd00::1");
    }
    std::uint64_t words[2] = {0, 0};
    for (std::size_t i = 0; i < bytes.size(); i++) {
        words[i / 8] = words[i / 8] << 8 | bytes[i];
    }
    return {static_cast<std::int64_t>(words[0]), static_cast<std::int64_t>(words[1])};
}

std::string formatIp(IpWords words) {
    in6_addr address{};
    for (int i = 0; i < 16; i++) {
        address.s6_addr[i] = static_cast<std::uint8_t>((i < 8 ? words.high : words.low) >> (56 - i % 8 * 8));
    }
    char text[INET6_ADDRSTRLEN] = {};
    return IN6_IS_ADDR_V4MAPPED(&address) ? inet_ntop(AF_INET, &address.s6_addr[12], text, sizeof text)
                                          : inet_ntop(AF_INET6, &address, text, sizeof text);
}

}  // namespace stowage
