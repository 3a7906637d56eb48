#include "uuid.hpp"

#include <cctype>
#include <stdexcept>
#include <string_view>

namespace stowage {
namespace {

constexpr std::string_view kUuidForm = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
constexpr std::string_view kUuidDigits = "0123456789abcdef";

}  // namespace

Uuid parseUuid(const std::string &text) {
    std::uint64_t words[2] = {0, 0};
    bool isValid = text.size() == kUuidForm.size();
    for (std::size_t i = 0, digits = 0; isValid && i < text.size(); i++) {
        if (kUuidForm[i] == '-') {
            isValid = text[i] == '-';
            continue;
        }
        const std::size_t digit = kUuidDigits.find(static_cast<char>(std::tolower(static_cast<unsigned char>(text[i]))));
        isValid = digit != std::string_view::npos;
        std::uint64_t &word = words[digits++ / 16];
        word = word << 4 | digit;
    }
    if (!isValid) {
        throw std::invalid_argument("the cluster id '" + text + "' is not a UUID");
    }
    return {static_cast<std::int64_t>(words[0]), static_cast<std::int64_t>(words[1])};
}

std::string formatUuid(Uuid uuid) {
    std::string text(kUuidForm);
    int digits = 0;
    for (char &each : text) {
        if (each != '-') {
            each = kUuidDigits[static_cast<std::uint64_t>(digits < 16 ? uuid.high : uuid.low) >> (60 - digits % 16 * 4) & 15];
            digits++;
        }
    }
    return text;
}

}  // namespace stowage
