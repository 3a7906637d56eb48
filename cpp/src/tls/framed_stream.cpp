#include "framed_stream.hpp"

#include <stowage_codecs/StreamHeader.h>

#include <arpa/inet.h>

namespace stowage {
namespace {

/// The length of the whole message in 4 bytes, then the encoding in 2; both big-endian.
constexpr std::size_t kHeaderLength = 6;
constexpr char kSbeLittleEndian[] = {'\xEB', '\x50'};

/// The most that a record of TLS carries.
constexpr std::size_t kRecordLength = 16 << 10;

void takeStreamHeader(ReceivedFrame &frame) {
    const auto header = frame.view().as<codecs::StreamHeader>();
    const std::size_t length = header.sbePosition();
    if (length < codecs::StreamHeader::sbeBlockAndHeaderLength()) {
        throw BadFrame("a stream header that is cut short");
    }
    frame.stream = header.stream();
    frame.bytes.erase(frame.bytes.begin(), frame.bytes.begin() + static_cast<std::ptrdiff_t>(length));
}

}  // namespace

bool FramedStream::offer(std::uint32_t stream, const char *frame, std::size_t length) {
    if (out_.size() >= kMaxUnsent || writeFailure_) {
        return false;
    }
    char header[kHeaderLength + codecs::StreamHeader::sbeBlockAndHeaderLength()] = {0, 0, 0, 0, kSbeLittleEndian[0], kSbeLittleEndian[1]};
    codecs::StreamHeader().wrapAndApplyHeader(header, kHeaderLength, sizeof header).stream(stream);
    // A frame without a stream header belongs to stream 0.
    const std::size_t prefixLength = stream == 0 ? kHeaderLength : sizeof header;
    const std::uint32_t whole = htonl(static_cast<std::uint32_t>(prefixLength + length));
    std::memcpy(header, &whole, sizeof whole);
    const bool isBehindOthers = !out_.empty();
    out_.insert(out_.end(), header, header + prefixLength);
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
std::optional<ReceivedFrame> FramedStream::receive() {
    while (true) {
        if (auto frame = takeFrame()) {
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

std::optional<ReceivedFrame> FramedStream::takeFrame() {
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
    ReceivedFrame frame{0, std::vector<char>(header + kHeaderLength, header + whole)};
    taken_ += whole;
    if (frame.view().templateId() == codecs::StreamHeader::sbeTemplateId()) {
        takeStreamHeader(frame);
    }
    if (frame.view().templateId() == 0) {
        throw BadFrame("a frame that is cut short, or of another schema");
    }
    if (!frame.view().isWhole()) {
        throw BadFrame(describeDamage(frame.view()));
    }
    return frame;
}

}  // namespace stowage
