#pragma once

#include "session.hpp"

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

/// A frame that was encoded, and the number that its reply will have.
struct Encoded {
    std::size_t length;
    std::int64_t correlationId;
};

/// Each encodes what a chunk sends at the begin of a buffer of Session::kMaxFrameLength.
Encoded encodeRegisterNode(char *buffer, Identity &identity, const Registration &registration);
Encoded encodeRegisterChunk(char *buffer, Identity &identity, const Registration &registration, const DiskStatement &disk);
Encoded encodeKeepAlive(char *buffer, Identity &identity, std::uint64_t capabilities, std::int64_t bootId, std::int64_t fence,
                        const Measurement &measured);

/// The replies to these are not awaited. They return the frame's length.
std::size_t encodeFindPeers(char *buffer, Identity &identity);
std::size_t encodeDiskGone(char *buffer, Identity &identity, const Registration &registration, const std::string &text);

}  // namespace stowage
