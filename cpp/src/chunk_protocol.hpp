#pragma once

#include "boot_id.hpp"
#include "disk_statement.hpp"
#include "frame.hpp"

#include <stowage/chunk_client.hpp>

namespace stowage {

/// The chunk's side of the protocol, without a transport: registers the node and the chunk, then keeps alive with measured space.
///
/// A session speaks for one sender. A chunk without an id registers in a session without sender, and opens the next one under its
/// id. The fence of a keepalive is the newest that had arrived before its measurement began.
class ChunkProtocol {
public:
    class Transport {
    public:
        /// Where the next frame is to be encoded; it may have Session::kMaxFrameLength.
        virtual char *frame() = 0;

        /// False if it has to be tried again later.
        virtual bool send(std::size_t length) = 0;

    protected:
        ~Transport() = default;
    };

    /// Sets the identity from the context.
    ChunkProtocol(const ChunkClient::Context &context, Identity &identity, Transport &transport);

    /// Declares that the disk only looks empty. Call it before the first registration.
    void maybeEmptyDisk() { emptiness_ = Emptiness::MaybeEmpty; }

    void onConnected();
    void onDisconnected();
    void onFrame(const Frame &frame, std::int64_t nowNs);
    int poll(std::int64_t nowNs);
    void stop() { state_ = ChunkState::Stopped; }

    [[nodiscard]] Measurement startMeasurement() const;
    void completeMeasurement(Measurement measurement);
    void findPeers() { wantsPeers_ = hasExplainedPeers_ = true; }
    void diskGone(const std::string &text);
    [[nodiscard]] bool isDiskGone() const { return goneText_.has_value(); }
    [[nodiscard]] bool isDiskGoneTold() const { return isGoneTold_; }
    [[nodiscard]] ChunkState state() const { return state_; }
    [[nodiscard]] std::uint32_t chunk() const { return identity_.sender; }

private:
    int registerNode();
    int registerChunk();
    int keepAlive();
    int reportDiskGone();
    int send(std::size_t length, std::int64_t correlationId, ChunkState next);
    [[nodiscard]] bool isLate() const;
    [[nodiscard]] bool isAwaited(std::int64_t correlationId) const;

    template <typename Reply>
    void onReply(Reply reply);
    void onKeepAliveReply(const Frame &frame);
    void onChunkReply(const Frame &frame);
    void onPeers(const Frame &frame);
    void onCapabilities(std::uint64_t enabled);
    void retry(ResultCode::Value result, Reason::Value reason);
    void forgetFences();

    const ChunkClient::Context &context_;
    Identity &identity_;
    Transport &transport_;
    std::int64_t bootId_ = kernelBootId();
    ChunkState state_ = ChunkState::Disconnected;
    std::optional<Measurement> latest_;
    std::int64_t newestFence_ = -1;
    std::uint32_t fenceEpoch_ = 0;
    std::int64_t nowNs_ = 0;
    std::int64_t firstAwaited_ = 0;
    std::int64_t awaited_ = 0;
    std::int64_t deadlineNs_ = 0;
    std::int64_t dueNs_ = 0;
    bool isDueNow_ = false;
    std::optional<std::uint64_t> capabilities_;
    std::int64_t topologyVersion_ = 0;
    std::int64_t nodeMapVersion_ = 0;

    const bool keepsId_;  ///< Its id is stored with its data.
    bool isToRegister_;   ///< Even if it has an id, because the disk may have moved.
    bool insistsOnId_;    ///< Its address has changed, and a server that knows chunks only by address must not give it another id.
    Emptiness emptiness_;
    bool isJustRegistered_ = false;
    bool isAccepted_ = false;  ///< A keepalive of this incarnation was acknowledged.
    int renumberingTries_ = 0;

    bool wantsPeers_ = false;
    bool hasExplainedPeers_ = false;  ///< The application knows that peers count only after findPeers().
    std::optional<std::string> goneText_;
    bool isGoneTold_ = false;
};

}  // namespace stowage
