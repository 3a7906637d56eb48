#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace stowage {

/// Reads the secret of chunks from the server's secrets file: its first line `CHUNK=<hex>`. Throws std::runtime_error, whose
/// text says what to do, where the file is missing, is open to others than its owner, or has no such secret.
std::vector<std::uint8_t> readChunkSecret(const std::string &file);

/// The same of extent managers: `EXTENT_MANAGER=<hex>`.
std::vector<std::uint8_t> readExtentManagerSecret(const std::string &file);

}  // namespace stowage
