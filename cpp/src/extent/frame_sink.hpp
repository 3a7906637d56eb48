#pragma once

#include <cstddef>
#include <stdexcept>

namespace stowage {

/// Where frames leave to. Never blocks.
class FrameSink {
public:
    /// Takes a copy of the whole frame; false: of nothing, for there is no room now.
    virtual bool offer(const char *frame, std::size_t length) = 0;
    [[nodiscard]] virtual std::size_t maxFrameLength() const = 0;

protected:
    ~FrameSink() = default;
};

/// The server has sent what cannot be right. That ends the session.
struct BadFrame : std::runtime_error {
    using std::runtime_error::runtime_error;
};

}  // namespace stowage
