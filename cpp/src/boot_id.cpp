#include "boot_id.hpp"

#include <fstream>

namespace stowage {

std::int64_t kernelBootId() {
    constexpr unsigned kSecondGroupBits = 16;
    std::ifstream file("/proc/sys/kernel/random/boot_id");
    std::uint32_t first = 0;
    char dash = 0;
    std::uint16_t second = 0;
    if (!(file >> std::hex >> first >> dash >> second)) {
        return 0;
    }
    return static_cast<std::int64_t>(std::uint64_t{first} << kSecondGroupBits | second);
}

}  // namespace stowage
