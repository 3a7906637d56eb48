#include <stowage/secrets_file.hpp>

#include <sys/stat.h>

#include <cctype>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <stdexcept>

namespace stowage {
namespace {

constexpr std::size_t kMinLength = 16;

std::string strip(const std::string &text) {
    constexpr const char *kSpace = " \t\r\n\f\v";
    const std::size_t first = text.find_first_not_of(kSpace);
    return first == std::string::npos ? "" : text.substr(first, text.find_last_not_of(kSpace) - first + 1);
}

int digitOf(char c) {
    const int lower = std::tolower(static_cast<unsigned char>(c));
    return lower >= '0' && lower <= '9' ? lower - '0' : lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

/// Empty where the text is no hexadecimal number.
std::vector<std::uint8_t> parseHex(const std::string &text) {
    std::vector<std::uint8_t> bytes;
    for (std::size_t i = 0; i + 1 < text.size(); i += 2) {
        const int high = digitOf(text[i]);
        const int low = digitOf(text[i + 1]);
        if (high < 0 || low < 0) {
            return {};
        }
        bytes.push_back(static_cast<std::uint8_t>(high << 4 | low));
    }
    return text.size() % 2 == 0 ? bytes : std::vector<std::uint8_t>{};
}

std::vector<std::uint8_t> readSecret(const std::string &file, const std::string &role) {
    struct stat status {};
    std::ifstream lines(file);
    if (stat(file.c_str(), &status) != 0 || !lines) {
        throw std::runtime_error("cannot read the secrets file " + file + ": " + std::strerror(errno));
    }
    // Kubernetes shares a Secret with a pod in this way: owned by root, and readable by the pod's group.
    const bool isSharedByRoot = status.st_uid == 0 && (status.st_mode & 0777U) == (S_IRUSR | S_IRGRP);
    if (!isSharedByRoot && (status.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        throw std::runtime_error("the secrets file " + file + " may be used by others than its owner; run 'chmod 600 " +
                                 file + "', and create new secrets if they may have been read");
    }
    std::string line;
    while (std::getline(lines, line)) {
        line = strip(line);
        const std::size_t equals = line.find('=');
        if (line.rfind('#', 0) == 0 || equals == std::string::npos || strip(line.substr(0, equals)) != role) {
            continue;
        }
        std::vector<std::uint8_t> secret = parseHex(strip(line.substr(equals + 1)));
        if (secret.size() < kMinLength) {
            // The line itself is never repeated in a message: it holds a secret.
            throw std::runtime_error("the secret of " + role + " in " + file + " is not a hexadecimal number of at least " +
                                     std::to_string(kMinLength) + " bytes");
        }
        // While secrets are changed, a file has several of one role: the new one stands first.
        return secret;
    }
    throw std::runtime_error("the secrets file " + file + " has no secret of " + role + "; copy the one of the server");
}

}  // namespace

std::vector<std::uint8_t> readChunkSecret(const std::string &file) { return readSecret(file, "CHUNK"); }
std::vector<std::uint8_t> readExtentManagerSecret(const std::string &file) { return readSecret(file, "EXTENT_MANAGER"); }

}  // namespace stowage
