#pragma once

#include <cstdint>
#include <string>

namespace stowage {

/// An address as the schema carries it: IPv4 mapped into ::ffff:0:0/96.
struct IpWords {
    std::int64_t high;
    std::int64_t low;
};

/// Reads IPv4 in dotted decimal, or IPv6; never a host name. Throws std::invalid_argument for anything else.
IpWords parseIp(const std::string &text);

std::string formatIp(IpWords words);

}  // namespace stowage
