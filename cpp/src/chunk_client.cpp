#include "chunk_driver.hpp"
#include "file_system.hpp"
#include "ip_address.hpp"

#include <stowage_codecs/RegisterChunk.h>

#include <poll.h>

#include <algorithm>
#include <cstdlib>
#include <stdexcept>
#include <utility>

namespace stowage {
namespace {

FileSystem checkedFileSystem(const ChunkClient::Context &context) {
    const char *variable = std::getenv("STOWAGE_TRIAL_ENABLED");  // NOLINT(concurrency-mt-unsafe)
    FileSystem found = fileSystemOf(context.directory);
    found.inMemory = found.inMemory && !context.trial && (variable == nullptr || std::string(variable) != "true");
    if (found.inMemory && !context.identity && ChunkIdentity::holdsNoData(context.directory)) {
        throw std::runtime_error(context.directory +
                                 " is on tmpfs, which a reboot erases; use a directory on a disk, or declare a trial with "
                                 "STOWAGE_TRIAL_ENABLED=true");
    }
    return found;
}

ChunkClient::Context checked(ChunkClient::Context context) {
    const Registration &registration = context.registration;
    parseIp(registration.ip);
    for (const std::string *name : {&registration.nodeName, &registration.zone, &registration.rack, &registration.brick,
                                    &registration.pool}) {
        if (name->size() > codecs::RegisterChunk::poolLength()) {
            throw std::invalid_argument("the name '" + *name + "' has more than 64 bytes");
        }
    }
    if (std::min({context.keepAliveInterval, context.requestTimeout, context.retryDelay, context.connectTimeout,
                  context.reconnectDelay, context.maxReconnectDelay}) <= ChunkClient::Nanoseconds::zero()) {
        throw std::invalid_argument("the times of a chunk must be positive");
    }
    if (context.incarnation == 0) {
        const auto sinceEpoch = std::chrono::system_clock::now().time_since_epoch();
        context.incarnation = std::chrono::duration_cast<std::chrono::milliseconds>(sinceEpoch).count();
    }
    if (!context.directory.empty()) {
        context.identity = ChunkIdentity::read(context.directory);
        if (!context.fileSystem) {
            context.fileSystem = checkedFileSystem(context);
        }
    }
    return context;
}

}  // namespace

ChunkClient::ChunkClient(Context context) : driver_(std::make_unique<ChunkDriver>(checked(std::move(context)))) {}
ChunkClient::~ChunkClient() = default;
ChunkClient::ChunkClient(ChunkClient &&) noexcept = default;
ChunkClient &ChunkClient::operator=(ChunkClient &&) noexcept = default;

int ChunkClient::poll() { return poll(std::chrono::steady_clock::now()); }

int ChunkClient::poll(std::chrono::steady_clock::time_point now) {
    return driver_->poll(std::chrono::duration_cast<Nanoseconds>(now.time_since_epoch()).count());
}

Measurement ChunkClient::startMeasurement() const { return driver_->protocol().startMeasurement(); }
void ChunkClient::completeMeasurement(Measurement measurement) {
    driver_->protocol().completeMeasurement(std::move(measurement));
}
void ChunkClient::findPeers() { driver_->protocol().findPeers(); }
void ChunkClient::diskGone(const std::string &text) { driver_->protocol().diskGone(text); }
void ChunkClient::checkDisk() const { driver_->checkDisk(); }
void ChunkClient::withOwnDisk(const std::function<void()> &request) const {
    checkDisk();
    request();
    checkDisk();
}
bool ChunkClient::isDiskGoneTold() const { return driver_->protocol().isDiskGoneTold(); }
std::string ChunkClient::clusterId() const { return driver_->clusterId(); }
ChunkState ChunkClient::state() const { return driver_->protocol().state(); }
std::uint32_t ChunkClient::chunk() const { return driver_->protocol().chunk(); }
int ChunkClient::descriptor() const { return driver_->descriptor(); }
short ChunkClient::events() const { return driver_->waitsToWrite() ? POLLIN | POLLOUT : POLLIN; }
void ChunkClient::close() { driver_->close(); }

}  // namespace stowage
