#pragma once

#include <stowage_codecs/CommandHeader.h>
#include <stowage_codecs/MessageHeader.h>

#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>

namespace stowage {

/// The highest incarnation or version from which a client continues to count. It leaves room for any number of real steps.
constexpr std::int64_t kMaxCounter = std::numeric_limits<std::int64_t>::max() - (std::int64_t{1} << 48);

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

    /// Whether the message and the entries of its groups have all the fields of its schema version. Generated decoders read each
    /// field at its offset, however short a sender says that its block is. So ask this of every frame from a server. A message
    /// that is not known here counts as whole, because nothing reads it.
    [[nodiscard]] bool isWhole() const;

    template <typename Message>
    [[nodiscard]] Message as() const {
        return Message(bytes_, codecs::MessageHeader::encodedLength(), length_, blockLength_, version_);
    }

private:
    bool skipGroups(const struct BlockLayout *parent, std::size_t &position) const;

    char *bytes_;
    std::size_t length_;
    std::uint16_t templateId_ = 0;
    std::uint16_t blockLength_ = 0;
    std::uint16_t version_ = 0;
};

/// Says for people that a frame is not whole.
std::string describeDamage(const Frame &frame);

}  // namespace stowage
