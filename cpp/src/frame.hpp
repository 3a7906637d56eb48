#pragma once

#include <stowage_codecs/CommandHeader.h>
#include <stowage_codecs/MessageHeader.h>

#include <cstddef>
#include <cstdint>

namespace stowage {

/// Who sends: fills the header of every command, and numbers the commands.
struct Identity {
    std::int64_t clusterHigh = 0;
    std::int64_t clusterLow = 0;
    std::int64_t incarnation = 0;
    std::uint32_t sender = 0;
    codecs::Role::Value role = codecs::Role::CHUNK;
    std::int64_t lastCorrelationId = 0;

    std::int64_t writeTo(codecs::CommandHeader &header);
};

/// A frame that arrived: valid only until the next one. Its root block is whole.
class Frame {
public:
    Frame(char *bytes, std::size_t length);

    /// 0 where it is no frame of this protocol.
    [[nodiscard]] std::uint16_t templateId() const { return templateId_; }

    template <typename Message>
    [[nodiscard]] Message as() const {
        return Message(bytes_, codecs::MessageHeader::encodedLength(), length_, blockLength_, version_);
    }

private:
    char *bytes_;
    std::size_t length_;
    std::uint16_t templateId_ = 0;
    std::uint16_t blockLength_ = 0;
    std::uint16_t version_ = 0;
};

}  // namespace stowage
