#pragma once

#include "chunk_session.hpp"
#include "datagram_socket.hpp"
#include "handshake.hpp"

#include <limits>
#include <optional>
#include <random>

namespace stowage {

/// Keeps a session with a server open, of a cluster with the member that leads: opens it, notices its loss, waits a little longer
/// after each failure, opens the next.
///
///     BackingOff --delay over--> Connecting --> Open --lost--> BackingOff
///                                    +--failed--> BackingOff    refused for good, closed --> Closed
///
/// All members are asked at once. In a session the server answers every frame, and a chunk may say each twice. So a frame
/// without an answer is sent again after a second, and once more: a lost datagram does not end the session, and a server that
/// stands still is noticed in five seconds. From the first retransmission on, the other members are asked for a session too, and
/// the chunk reconnects as soon as one of them leads.
class Session final : public ChunkSession {
public:
    static constexpr std::size_t kMaxFrameLength = DatagramSeal::kMaxLength - DatagramSeal::kFrameOffset;

    /// Throws std::invalid_argument where the context names no server.
    Session(const ChunkClient::Context &context, Identity &identity, Listener &listener);

    int poll(std::int64_t nowNs) override;

    /// Where the next frame is to be encoded; it may have kMaxFrameLength.
    char *frame() override { return out_ + DatagramSeal::kFrameOffset; }

    /// Sends what was encoded there; false where that has to be tried again later.
    bool send(std::size_t length) override;

    /// Keeps the session, which the server has moved to the ID that the chunk has just received.
    void reopen() override;

    void close() override;
    [[nodiscard]] int descriptor() const override { return socket_.descriptor(); }
    [[nodiscard]] bool waitsToWrite() const override { return false; }

private:
    enum class State { BackingOff, Connecting, Open, Closed };

    int connect();
    int pollHandshake();
    int pollSession();
    bool hasSuccessor();
    [[nodiscard]] bool isMember(const SocketAddress &source) const;
    bool transmit();
    bool findAddresses();
    void ask();
    void onHandshakeFrame(const Frame &frame, const SocketAddress &source);
    [[nodiscard]] std::string suspectedCause() const;
    void failToSend();
    void onDatagram(std::size_t length);
    void onSessionEvent(const Frame &frame);
    void onFailure(DatagramSocket::Result result);
    void endSession();
    void fail(const std::string &text);
    void backOff();

    const ChunkClient::Context &context_;
    Identity &identity_;
    Listener &listener_;
    std::vector<Endpoint> endpoints_;
    Handshake handshake_;
    std::minstd_rand random_;
    DatagramSocket socket_;
    DatagramSocket searchSocket_;  ///< Open only while the leader is unresponsive.
    SocketAddress leader_;
    std::optional<DatagramSeal> seal_;
    State state_ = State::BackingOff;
    std::int64_t nowNs_ = 0;
    std::int64_t notBeforeNs_ = std::numeric_limits<std::int64_t>::min() / 2;
    std::int64_t delayNs_;

    std::vector<SocketAddress> addresses_;
    std::string unknownHost_;
    int awaitedNames_ = 0;
    bool isFollowerHeard_ = false;
    std::int64_t stepSinceNs_ = 0;
    std::int64_t challengedAfterNs_ = 0;
    std::int64_t repeatNs_ = 0;
    std::int64_t pauseNs_ = 0;

    int unanswered_ = 0;
    std::size_t sentLength_ = 0;
    std::int64_t unansweredSinceNs_ = 0;
    std::int64_t nextSearchNs_ = 0;
    std::int64_t lastSentNs_ = 0;
    std::int64_t lastHeardNs_ = 0;
    std::int64_t lastLateNs_ = 0;
    std::int64_t silenceNs_ = 0;
    std::string loss_;
    char out_[DatagramSeal::kMaxLength] = {};
    char in_[DatagramSeal::kMaxLength] = {};
};

}  // namespace stowage
