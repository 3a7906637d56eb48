#include "chunk_frames.hpp"

#include "ip_address.hpp"

#include <stowage_codecs/DiskGone.h>
#include <stowage_codecs/FindPeers.h>
#include <stowage_codecs/KeepAlive.h>
#include <stowage_codecs/RegisterChunk.h>
#include <stowage_codecs/RegisterNode.h>

#include <algorithm>

namespace stowage {
namespace {

void putIp(codecs::IpAddress &to, const std::string &text) {
    const IpWords words = parseIp(text);
    to.high(words.high).low(words.low);
}

void putDisk(codecs::KeepAlive &message, const DiskHealth &disk) {
    constexpr int kAllPercent = 100;
    message.diskLatencyMicros(disk.latencyMicros)
        .diskModel(disk.model)
        .diskMediaErrors(disk.mediaErrors)
        .linkMegabits(disk.linkMegabits)
        .linkBestMegabits(disk.linkBestMegabits)
        .diskKelvin(disk.kelvin)
        .diskWarnings(disk.warnings)
        .diskExtendedWarnings(disk.extendedWarnings & DiskHealth::kExtended)
        .diskSpareUsedPercent(static_cast<std::uint8_t>(std::max(0, kAllPercent - disk.sparePercent)))
        .diskWearPercent(disk.wearPercent)
        .putDiskName(std::string_view(disk.name).substr(0, codecs::KeepAlive::diskNameLength()));
}

void putTier(codecs::KeepAlive::Tiers &tiers, const std::optional<TierSpace> &space, codecs::Tier::Value tier) {
    if (space) {
        tiers.next()
            .total(space->totalBytes)
            .failed(space->failedBytes)
            .thinUsedNormal(space->thinUsedNormalBytes)
            .thinUsedPrioritized(space->thinUsedPrioritizedBytes)
            .tier(tier);
    }
}

/// The buffer still holds the frame before. Fields that are not set must be zero, which means "not given".
template <typename Message>
Message blank(char *buffer) {
    std::fill_n(buffer, Session::kMaxFrameLength, 0);
    Message message;
    message.wrapAndApplyHeader(buffer, 0, Session::kMaxFrameLength);
    return message;
}

template <typename Message>
std::size_t lengthOf(const Message &message) {
    return codecs::MessageHeader::encodedLength() + message.encodedLength();
}

}  // namespace

Encoded encodeRegisterNode(char *buffer, Identity &identity, const Registration &registration) {
    auto message = blank<codecs::RegisterNode>(buffer);
    message.putName(registration.nodeName)
        .putZone(registration.zone)
        .putRack(registration.rack)
        .putBrick(registration.brick);
    putIp(message.dataIp(), registration.ip);
    const std::int64_t correlationId = identity.writeTo(message.header());
    return {lengthOf(message), correlationId};
}

Encoded encodeRegisterChunk(char *buffer, Identity &identity, const Registration &registration, const DiskStatement &disk) {
    auto message = blank<codecs::RegisterChunk>(buffer);
    message.capabilities(registration.capabilities)
        .rawCapacityBytes(registration.rawCapacityBytes)
        .port(registration.port)
        .keepsId(disk.keepsId ? codecs::BooleanType::TRUE : codecs::BooleanType::FALSE)
        .storedId(disk.storedId)
        .emptyDisk(disk.emptiness == Emptiness::NotEmpty ? codecs::BooleanType::FALSE : codecs::BooleanType::TRUE)
        .maybeEmpty(disk.emptiness == Emptiness::MaybeEmpty ? codecs::BooleanType::TRUE : codecs::BooleanType::FALSE)
        .putPool(registration.pool);
    putIp(message.ip(), registration.ip);
    const std::int64_t correlationId = identity.writeTo(message.header());
    return {lengthOf(message), correlationId};
}

Encoded encodeKeepAlive(char *buffer, Identity &identity, std::uint64_t capabilities, std::int64_t bootId, std::int64_t fence,
                        const Measurement &measured, const FileSystem &fileSystem) {
    auto message = blank<codecs::KeepAlive>(buffer);
    message.chunk(identity.sender)
        .fence(fence)
        .capabilities(capabilities)
        .bootId(bootId)
        .readIops(measured.readIops)
        .writeIops(measured.writeIops)
        .readBytesPerSecond(measured.readBytesPerSecond)
        .writeBytesPerSecond(measured.writeBytesPerSecond)
        .runningRecovers(measured.runningRecovers)
        .runningMigrates(measured.runningMigrates)
        .runningSinks(measured.runningSinks)
        .runningElevates(measured.runningElevates)
        .warning(measured.warning ? codecs::BooleanType::TRUE : codecs::BooleanType::FALSE);
    const bool isBusy = measured.readIops != 0 || measured.writeIops != 0 || measured.readBytesPerSecond != 0 ||
                        measured.writeBytesPerSecond != 0;
    message.loadMeasured(measured.loadMeasured || isBusy ? codecs::BooleanType::TRUE : codecs::BooleanType::FALSE);
    putDisk(message, measured.disk);
    message.inMemory(fileSystem.inMemory ? codecs::BooleanType::TRUE : codecs::BooleanType::FALSE);
    if (measured.capacity.value_or(TierSpace{}).totalBytes + measured.performance.value_or(TierSpace{}).totalBytes <= fileSystem.sizeBytes) {
        message.fileSystem(fileSystem.id).availableBytes(fileSystem.sizeBytes);
    }
    const std::int64_t correlationId = identity.writeTo(message.header());
    const int tierCount = (measured.capacity ? 1 : 0) + (measured.performance ? 1 : 0);
    codecs::KeepAlive::Tiers &tiers = message.tiersCount(static_cast<std::uint16_t>(tierCount));
    putTier(tiers, measured.capacity, codecs::Tier::CAPACITY);
    putTier(tiers, measured.performance, codecs::Tier::PERFORMANCE);
    const std::size_t peerCount = std::min(measured.peers.size(), Measurement::kMaxPeers);
    codecs::KeepAlive::Peers &peers = message.peersCount(static_cast<std::uint16_t>(peerCount));
    for (std::size_t i = 0; i < peerCount; i++) {
        const Peer &peer = measured.peers[i];
        peers.next().chunk(peer.chunk).roundTripMicros(peer.roundTripMicros).lossPerMille(peer.lossPerMille);
    }
    return {lengthOf(message), correlationId};
}

std::size_t encodeFindPeers(char *buffer, Identity &identity) {
    auto message = blank<codecs::FindPeers>(buffer);
    identity.writeTo(message.chunk(identity.sender).header());
    return lengthOf(message);
}

std::size_t encodeDiskGone(char *buffer, Identity &identity, const Registration &registration, const std::string &text) {
    // A long text is cut before the first UTF-8 character that does not fit whole.
    std::size_t length = std::min<std::size_t>(text.size(), codecs::DiskGone::textLength());
    while (length > 0 && (text[length] & 0xC0) == 0x80) {
        length--;
    }
    auto message = blank<codecs::DiskGone>(buffer);
    message.port(registration.port).putText(text.substr(0, length));
    putIp(message.ip(), registration.ip);
    identity.writeTo(message.header());
    return lengthOf(message);
}

}  // namespace stowage
