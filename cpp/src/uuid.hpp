#ifndef STOWAGE_UUID_HPP
#define STOWAGE_UUID_HPP

#include <cstdint>
#include <string>

namespace stowage {

struct Uuid {
    std::int64_t high;
    std::int64_t low;
};

/// Throws std::invalid_argument unless it has the form 8-4-4-4-12.
Uuid parseUuid(const std::string &text);

/// In lower case.
std::string formatUuid(Uuid uuid);

}  // namespace stowage

#endif
