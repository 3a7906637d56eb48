#include "connection_pool.hpp"

#include <stowage/secrets_file.hpp>

#include <algorithm>
#include <random>
#include <utility>

namespace stowage {

ConnectionPool::ConnectionPool(TlsFiles files, codecs::Role::Value role)
    : files_(std::move(files)), role_(role), jitterSeed_(std::random_device{}()) {
    if (files_.certificateFile.empty() != files_.keyFile.empty()) {
        throw std::invalid_argument("a certificate needs its key; name certificateFile and keyFile, or neither");
    }
    static_cast<void>(readCredentials());
    static_cast<void>(readSecret());
}

std::unique_ptr<TlsLink> ConnectionPool::open(const Endpoint &member, const SocketAddress &address) {
    const std::lock_guard lock(mutex_);
    for (auto entry = entries_.begin(); entry != entries_.end();) {
        std::shared_ptr<TlsConnection> connection = entry->connection.lock();
        if (!connection || connection->hasFailed()) {
            entry = entries_.erase(entry);
        } else if (entry->member.host == member.host && entry->address.answersFrom(address)) {
            // The host must match too, because the server's certificate was verified only for that name.
            return std::make_unique<TlsLink>(std::move(connection));
        } else {
            ++entry;
        }
    }
    auto connection = std::make_shared<TlsConnection>(readCredentials(), member.host, address);
    entries_.push_back({member, address, connection});
    return std::make_unique<TlsLink>(std::move(connection));
}

bool ConnectionPool::isServedBy(const Endpoint &member) const {
    const std::lock_guard lock(mutex_);
    return std::any_of(entries_.begin(), entries_.end(), [&](const Entry &entry) {
        const std::shared_ptr<TlsConnection> connection = entry.connection.lock();
        return entry.member.host == member.host && entry.member.port == member.port && connection && connection->isServing();
    });
}

std::optional<std::vector<std::uint8_t>> ConnectionPool::readSecret() const {
    if (files_.secretsFile.empty()) {
        return std::nullopt;
    }
    try {
        return role_ == codecs::Role::CHUNK ? readChunkSecret(files_.secretsFile) : readExtentManagerSecret(files_.secretsFile);
    } catch (const std::runtime_error &failure) {
        throw UnusableFile(failure.what());
    }
}

TlsCredentials ConnectionPool::readCredentials() const {
    try {
        return {files_.caFile, files_.certificateFile, files_.keyFile, role_};
    } catch (const std::runtime_error &failure) {
        throw UnusableFile(failure.what());
    }
}

}  // namespace stowage
