#include "frame.hpp"

namespace stowage {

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

}  // namespace stowage
