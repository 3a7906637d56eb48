#pragma once

#include <stowage_codecs/Safeguard.h>

namespace stowage {

/// What is known about a disk without an id.
enum class Emptiness { NotEmpty, MaybeEmpty, Empty };

/// What a registration states about the chunk's disk.
struct DiskStatement {
    bool keepsId;
    codecs::Safeguard::Value storedId;
    Emptiness emptiness;
};

}  // namespace stowage
