#pragma once

#include "disk_statement.hpp"
#include "session.hpp"

namespace stowage {

/// A frame that was encoded, and the number that its reply will have.
struct Encoded {
    std::size_t length;
    std::int64_t correlationId;
};

/// Each encodes what a chunk sends at the begin of a buffer of Session::kMaxFrameLength.
Encoded encodeRegisterNode(char *buffer, Identity &identity, const Registration &registration);
Encoded encodeRegisterChunk(char *buffer, Identity &identity, const Registration &registration, const DiskStatement &disk);
Encoded encodeKeepAlive(char *buffer, Identity &identity, std::uint64_t capabilities, std::int64_t bootId, std::int64_t fence,
                        const Measurement &measured, const FileSystem &fileSystem);

/// The replies to these are not awaited. They return the frame's length.
std::size_t encodeFindPeers(char *buffer, Identity &identity);
std::size_t encodeDiskGone(char *buffer, Identity &identity, const Registration &registration, const std::string &text);

}  // namespace stowage
