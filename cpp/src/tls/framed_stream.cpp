#include "framed_stream.hpp"

#include <arpa/inet.h>

namespace stowage {
namespace {

/// The length of the whole message in 4 bytes, then the encoding in 2; both big-endian.
constexpr std::size_t kHeaderLength = 6;
constexpr char kSbeLittleEndian[] = {'\xEB', '\x50'};

/// The most that a record of TLS carries.
constexpr std::size_t kRecordLength = 16 << 10;

/// Generated decoders read each field at its offset, however short a sender says that its block is. So zeros follow each frame,
/// more than any block has.
constexpr std::size_t kPadding = 512;

}  // namespace

bool FramedStream::offer(const char *frame, std::size_t length) {
    if (out_.size() >= kMaxUnsent || writeFailure_) {
        return false;
    }
    char header[kHeaderLength] = {0, 0, 0, 0, kSbeLittleEndian[0], kSbeLittleEndian[1]};
    const std::uint32_t whole = htonl(static_cast<std::uint32_t>(kHeaderLength + length));
    std::memcpy(header, &whole, sizeof whole);
    const bool isBehindOthers = !out_.empty();
    out_.insert(out_.end(), header, header + kHeaderLength);
    out_.insert(out_.end(), frame, frame + length);
    if (!isBehindOthers) {
        flush();
    }
    return true;
}

void FramedStream::flush() {
    std::size_t sent = 0;
    try {
        for (std::size_t count = 1; count > 0 && sent < out_.size() && !writeFailure_; sent += count) {
            count = stream_.write(out_.data() + sent, out_.size() - sent);
        }
    } catch (const BrokenStream &failure) {
        writeFailure_ = failure;
    }
    out_.erase(out_.begin(), out_.begin() + static_cast<std::ptrdiff_t>(sent));
}

/// What has arrived is read even after a write has failed: a server says why before it closes.
std::optional<Frame> FramedStream::receive() {
    while (true) {
        if (const auto frame = takeFrame()) {
            return frame;
        }
        in_.erase(in_.begin(), in_.begin() + static_cast<std::ptrdiff_t>(taken_));
        taken_ = 0;
        char record[kRecordLength];
        const std::size_t count = stream_.read(record, sizeof record);
        if (count == 0 && writeFailure_) {
            throw *writeFailure_;
        }
        if (count == 0) {
            return std::nullopt;
        }
        in_.insert(in_.end(), record, record + count);
    }
}

std::optional<Frame> FramedStream::takeFrame() {
    if (in_.size() - taken_ < kHeaderLength) {
        return std::nullopt;
    }
    const char *const header = in_.data() + taken_;
    std::uint32_t whole = 0;
    std::memcpy(&whole, header, sizeof whole);
    whole = ntohl(whole);
    if (std::memcmp(header + sizeof whole, kSbeLittleEndian, sizeof kSbeLittleEndian) != 0 || whole < kHeaderLength) {
        throw BadFrame("bytes that are no frame");
    }
    const std::size_t length = whole - kHeaderLength;
    if (length > kMaxFrameLength) {
        throw BadFrame("a frame of " + std::to_string(length) + " bytes, and the limit is " + std::to_string(kMaxFrameLength));
    }
    if (in_.size() - taken_ < whole) {
        return std::nullopt;
    }
    frame_.assign(header + kHeaderLength, header + whole);
    frame_.resize(length + kPadding);
    taken_ += whole;
    const Frame frame(frame_.data(), length);
    if (frame.templateId() == 0) {
        throw BadFrame("a frame that is cut short, or of another schema");
    }
    return frame;
}

}  // namespace stowage
