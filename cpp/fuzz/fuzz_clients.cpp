// The libFuzzer target for everything that the clients decode from a server: framing, seals, the handshake, replies and events.

#include "applications.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *bytes, std::size_t length) {
    stowage::fuzz::run(stowage::fuzz::Input::parse({reinterpret_cast<const char *>(bytes), length}));
    return 0;
}
