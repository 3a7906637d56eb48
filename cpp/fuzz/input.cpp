#include "input.hpp"

#include <array>

namespace stowage::fuzz {
namespace {

constexpr int kClientCount = static_cast<int>(Client::CheckingManager) + 1;
constexpr std::size_t kStepHeaderLength = 4;
constexpr std::size_t kMaxSteps = 64;

}  // namespace

std::chrono::milliseconds Step::pause() const {
    // They lie between the clients' timeouts.
    constexpr std::array<int, kPauseBits + 1> kPausesMs{0, 100, 300, 600, 1'000, 2'500, 6'000, 61'000};
    return std::chrono::milliseconds(kPausesMs[flags & kPauseBits]);
}

Input Input::parse(std::string_view bytes) {
    const auto at = [&bytes](std::size_t index) { return static_cast<std::uint8_t>(bytes[index]); };
    Input input;
    if (bytes.empty()) {
        return input;
    }
    input.client = static_cast<Client>(at(0) % kClientCount);
    bytes.remove_prefix(1);
    while (bytes.size() >= kStepHeaderLength && input.steps.size() < kMaxSteps) {
        const std::string_view frame = bytes.substr(kStepHeaderLength, at(2) | at(3) << 8);
        input.steps.push_back({at(0), at(1), std::string(frame)});
        bytes.remove_prefix(kStepHeaderLength + frame.size());
    }
    return input;
}

std::string Input::encode() const {
    std::string bytes(1, static_cast<char>(client));
    for (const Step &step : steps) {
        bytes += static_cast<char>(step.flags);
        bytes += static_cast<char>(step.request);
        bytes += static_cast<char>(step.bytes.size());
        bytes += static_cast<char>(step.bytes.size() >> 8);
        bytes += step.bytes;
    }
    return bytes;
}

}  // namespace stowage::fuzz
