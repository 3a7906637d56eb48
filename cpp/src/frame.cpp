#include "frame.hpp"

#include "block_layouts.hpp"

#include <stowage_codecs/GroupSizeEncoding.h>

#include <algorithm>
#include <iterator>

namespace stowage {
namespace {

/// A later schema only appends fields.
std::size_t requiredLength(const BlockLayout &layout, std::uint16_t version) {
    return layout.lengthByVersion[std::min<std::size_t>(version, std::size(layout.lengthByVersion) - 1)];
}

}  // namespace

std::int64_t Identity::writeTo(codecs::CommandHeader &header) {
    header.clusterHigh(clusterHigh)
        .clusterLow(clusterLow)
        .correlationId(++lastCorrelationId)
        .incarnation(incarnation)
        .sender(sender)
        .role(role)
        .putReserved(0, 0, 0);
    return lastCorrelationId;
}

Frame::Frame(char *bytes, std::size_t length) : bytes_(bytes), length_(length) {
    if (length < codecs::MessageHeader::encodedLength()) {
        return;
    }
    const codecs::MessageHeader header(bytes, length);
    if (header.schemaId() == codecs::MessageHeader::sbeSchemaId() &&
        length >= codecs::MessageHeader::encodedLength() + header.blockLength()) {
        templateId_ = header.templateId();
        blockLength_ = header.blockLength();
        version_ = header.version();
    }
}

bool Frame::isWhole() const {
    if (templateId_ == 0) {
        return false;
    }
    const auto isOfThisMessage = [this](const BlockLayout &each) { return each.templateId == templateId_; };
    const BlockLayout *const root = std::find_if(std::begin(kBlockLayouts), std::end(kBlockLayouts), isOfThisMessage);
    if (root == std::end(kBlockLayouts)) {
        return true;
    }
    std::size_t position = codecs::MessageHeader::encodedLength() + blockLength_;
    return blockLength_ >= requiredLength(*root, version_) && skipGroups(root, position);
}

/// Moves the position past the groups that follow one block. Returns false if they are not whole.
bool Frame::skipGroups(const BlockLayout *parent, std::size_t &position) const {
    for (const BlockLayout *group = parent + 1; group != std::end(kBlockLayouts) && group->depth > parent->depth; group++) {
        if (group->depth != parent->depth + 1) {
            continue;
        }
        if (length_ - position < codecs::GroupSizeEncoding::encodedLength()) {
            return false;
        }
        const codecs::GroupSizeEncoding size(bytes_, position, length_, version_);
        position += codecs::GroupSizeEncoding::encodedLength();
        for (std::size_t entry = 0; entry < size.numInGroup(); entry++) {
            if (size.blockLength() < requiredLength(*group, version_) || length_ - position < size.blockLength()) {
                return false;
            }
            position += size.blockLength();
            if (!skipGroups(group, position)) {
                return false;
            }
        }
    }
    return true;
}

std::string describeDamage(const Frame &frame) {
    return "message " + std::to_string(frame.templateId()) + " is damaged (fields are missing)";
}

}  // namespace stowage
