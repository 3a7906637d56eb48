#pragma once

#include <cstdint>

namespace stowage {

/// The first 48 bits of the kernel's boot ID, by which a rolling reboot recognises a reboot; 0 if it has none.
std::int64_t kernelBootId();

}  // namespace stowage
