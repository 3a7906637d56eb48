#pragma once

#include "../extent/frame_sink.hpp"
#include "../frame.hpp"
#include "tls_stream.hpp"

#include <optional>

namespace stowage {

/// A frame that owns its bytes, so that it stays valid if a callback closes the connection.
struct ReceivedFrame {
    std::uint32_t stream = 0;
    std::vector<char> bytes;

    [[nodiscard]] Frame view() { return {bytes.data(), bytes.size()}; }
};

inline std::string describe(const BadFrame &failure) {
    return std::string("the server has sent what cannot be right: ") + failure.what();
}

/// Frames in a TLS stream, each behind a FIX Simple Open Framing Header. Both buffers are bounded.
class FramedStream {
public:
    /// No server sends more; nor does one take more, unless it says so.
    static constexpr std::size_t kMaxFrameLength = 1 << 20;

    /// While so many bytes wait to be written, no further frame is taken.
    static constexpr std::size_t kMaxUnsent = 256 << 10;

    FramedStream(TlsCredentials &credentials, const std::string &host, const SocketAddress &address)
        : stream_(credentials, host, address) {}

    TlsStream &stream() { return stream_; }

    /// False: no room. Never throws for the connection: receive() tells when that is broken.
    bool offer(std::uint32_t stream, const char *frame, std::size_t length);

    /// Writes what waits, as far as there is room.
    void flush();

    /// The next frame that has arrived whole. Throws BrokenStream and BadFrame.
    std::optional<ReceivedFrame> receive();

private:
    std::optional<ReceivedFrame> takeFrame();

    TlsStream stream_;
    std::vector<char> out_;
    std::vector<char> in_;
    std::size_t taken_ = 0;  ///< Of in_.
    std::optional<BrokenStream> writeFailure_;
};

}  // namespace stowage
