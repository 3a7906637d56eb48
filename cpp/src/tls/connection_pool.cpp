#include "connection_pool.hpp"

#include "standbys.hpp"

#include <stowage/secrets_file.hpp>

#include <algorithm>
#include <array>
#include <fstream>
#include <random>
#include <utility>

namespace stowage {
namespace {

constexpr std::size_t kMaxDigestedBytes = 4 << 20;

/// Hashes the certificates and the key. Returns nothing if they are unknown, as the CAs that the system trusts are.
std::optional<Sha256::Digest> digestOf(const TlsFiles &files) {
    if (files.caFile.empty()) {
        return std::nullopt;
    }
    Sha256 hash;
    std::array<char, 4096> block{};
    for (const std::string &name : {files.caFile, files.certificateFile, files.keyFile}) {
        std::ifstream file(name, std::ios::binary);
        for (std::size_t length = 0; file && length < kMaxDigestedBytes; length += block.size()) {
            file.read(block.data(), block.size());
            hash.update(block.data(), static_cast<std::size_t>(file.gcount()));
        }
        if (!name.empty() && !file.eof()) {
            return std::nullopt;
        }
    }
    return hash.finish();
}

}  // namespace

ConnectionPool::ConnectionPool(TlsFiles files, codecs::Role::Value role)
    : files_(std::move(files)), role_(role), jitterSeed_(std::random_device{}()) {
    if (files_.certificateFile.empty() != files_.keyFile.empty()) {
        throw std::invalid_argument("a certificate needs its key; name certificateFile and keyFile, or neither");
    }
    readCredentials();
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

std::shared_ptr<Standbys> ConnectionPool::standbysFor(const std::string &servers) {
    const std::lock_guard lock(mutex_);
    std::shared_ptr<Standbys> shared = standbys_[servers].lock();
    if (!shared) {
        shared = std::make_shared<Standbys>(*this, Endpoint::parse(servers));
        standbys_[servers] = shared;
    }
    return shared;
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

/// The credentials hold the session tickets, so they are replaced only after a change.
TlsCredentials &ConnectionPool::readCredentials() {
    try {
        if (const auto digest = digestOf(files_); !digest || digest != filesDigest_) {
            credentials_ = std::make_unique<TlsCredentials>(files_.caFile, files_.certificateFile, files_.keyFile, role_);
            filesDigest_ = digest;
        }
        return *credentials_;
    } catch (const std::runtime_error &failure) {
        throw UnusableFile(failure.what());
    }
}

}  // namespace stowage
