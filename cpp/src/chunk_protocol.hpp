#pragma once

#include "session.hpp"

namespace stowage {

/// The chunk's side of the protocol: registers the node and the chunk, then keeps alive with measured space.
///
/// A session speaks for one sender. A chunk without an id registers in a session without sender, and opens the next one under its
/// id. The fence of a keepalive is the newest that had arrived before its measurement began.
class ChunkProtocol final : private Session::Listener {
public:
    explicit ChunkProtocol(ChunkClient::Context context);
    ~ChunkProtocol() { close(); }

    int poll(std::int64_t nowNs);
    [[nodiscard]] Measurement startMeasurement() const;
    void completeMeasurement(Measurement measurement);
    [[nodiscard]] ChunkState state() const { return state_; }
    [[nodiscard]] std::uint32_t chunk() const { return identity_.sender; }
    [[nodiscard]] int descriptor() const { return session_.descriptor(); }
    void close();

private:
    void onOpen() override;
    void onLost(const std::string &text) override;
    void onConnectFailed(const std::string &text) override;
    void onRefusedForGood(const Refusal &refusal) override;
    void onFrame(const Frame &frame) override;

    int step();
    int registerNode();
    int registerChunk();
    int keepAlive();
    int send(std::size_t length, std::int64_t correlationId, ChunkState next);
    [[nodiscard]] bool isLate() const;
    [[nodiscard]] bool isAwaited(std::int64_t correlationId) const;

    template <typename Reply>
    void onReply(Reply reply);
    void onKeepAliveReply(const Frame &frame);
    void onChunkReply(const Frame &frame);
    void onCapabilities(std::uint64_t enabled);
    void retry(ResultCode::Value result, Reason::Value reason);
    void disconnect();
    void forgetFences();

    const ChunkClient::Context context_;
    Identity identity_;
    Session session_;
    ChunkState state_ = ChunkState::Disconnected;
    std::optional<Measurement> latest_;
    std::int64_t newestFence_ = -1;
    std::uint32_t fenceEpoch_ = 0;
    std::int64_t nowNs_ = 0;
    std::int64_t firstAwaited_ = 0;
    std::int64_t awaited_ = 0;
    std::int64_t deadlineNs_ = 0;
    std::int64_t dueNs_ = 0;
    std::optional<std::uint64_t> capabilities_;
    std::int64_t topologyVersion_ = 0;
    std::int64_t nodeMapVersion_ = 0;
};

}  // namespace stowage
