#ifndef STOWAGE_FUZZ_INPUT_HPP
#define STOWAGE_FUZZ_INPUT_HPP

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace stowage::fuzz {

enum class Client : std::uint8_t {
    DatagramChunk,
    TlsChunk,
    Manager,
    CheckingManager,  ///< It also proves its table, checks its disks, reports the spread and takes part in balance.
};

/// One thing that the server sends.
struct Step {
    /// The low bits of the flags choose how long the client runs afterwards.
    static constexpr std::uint8_t kPauseBits = 7, kOneSecond = 4, kSixSeconds = 6;
    /// The bytes are sent as they are. Otherwise they get the request's correlation ID, and framing or a seal.
    static constexpr std::uint8_t kRaw = 8;
    /// The frame keeps the bytes in the place of the correlation ID, as an event must.
    static constexpr std::uint8_t kEvent = 16;
    /// The server then closes the connection, or says that it does not know the session.
    static constexpr std::uint8_t kHangUp = 32;

    std::uint8_t flags = 0;
    std::uint8_t request = 0;  ///< The low byte of a template ID. The bytes go to the sender of the last such request.
    std::string bytes;

    [[nodiscard]] bool has(std::uint8_t flag) const { return (flags & flag) != 0; }
    [[nodiscard]] std::chrono::milliseconds pause() const;
};

/// | client | and for each step | flags | request | length (2, lowest byte first) | bytes |
struct Input {
    Client client = Client::DatagramChunk;
    std::vector<Step> steps;

    /// Any bytes are an input.
    static Input parse(std::string_view bytes);

    [[nodiscard]] std::string encode() const;
};

}  // namespace stowage::fuzz

#endif
