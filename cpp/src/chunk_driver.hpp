#ifndef STOWAGE_CHUNK_DRIVER_HPP
#define STOWAGE_CHUNK_DRIVER_HPP

#include "chunk_protocol.hpp"
#include "chunk_session.hpp"

#include <mutex>

namespace stowage {

/// Runs a ChunkProtocol in a session, and stores the chunk's identity on its disk.
class ChunkDriver final : private ChunkSession::Listener {
public:
    /// The context's identity is the one that was found on the disk.
    explicit ChunkDriver(ChunkClient::Context context);
    ChunkDriver(const ChunkDriver &) = delete;
    ChunkDriver &operator=(const ChunkDriver &) = delete;
    ~ChunkDriver() { close(); }

    int poll(std::int64_t nowNs);
    void close();
    [[nodiscard]] ChunkProtocol &protocol() { return protocol_; }
    [[nodiscard]] int descriptor() const { return session_->descriptor(); }
    [[nodiscard]] bool waitsToWrite() const { return session_->waitsToWrite(); }
    [[nodiscard]] std::string clusterId() const;
    void checkDisk() const;

private:
    void onOpen() override;
    void onLost(const std::string &text) override;
    void onConnectFailed(const std::string &text) override;
    void onRefusedForGood(const Refusal &refusal) override;
    void onFrame(const Frame &frame) override;

    void storeIdentity();

    const ChunkClient::Context context_;
    /// The polling thread changes stored_ under this mutex, because the daemon's request threads read it.
    mutable std::mutex storedMutex_;
    ChunkIdentity stored_;
    Identity identity_;
    const std::unique_ptr<ChunkSession> session_;
    ChunkProtocol protocol_;
    std::int64_t nowNs_ = 0;
};

}  // namespace stowage

#endif
