#pragma once

#include <stowage/chunk_client.hpp>

namespace stowage {

/// Reads the file system of a directory, with the id that the Java client gives it. What cannot be read stays zero.
FileSystem fileSystemOf(const std::string &directory);

}  // namespace stowage
