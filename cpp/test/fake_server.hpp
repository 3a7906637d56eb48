#pragma once

#include "../src/datagram_seal.hpp"

#include <stowage_codecs/Safeguard.h>
#include <stowage_codecs/KeepAlive.h>
#include <stowage_codecs/ResultCode.h>

#include <netinet/in.h>

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

/// A server's port for datagrams on loopback, whose words a test decides. It keeps no chunks: each gets the id 7.
class FakeServer {
public:
    static constexpr std::uint32_t kChunk = 7;

    FakeServer();
    ~FakeServer();
    FakeServer(const FakeServer &) = delete;
    FakeServer &operator=(const FakeServer &) = delete;

    [[nodiscard]] std::string endpoint() const { return "127.0.0.1:" + std::to_string(port_); }

    /// Answers what has arrived, and sends the answers whose time has come.
    void serve(std::chrono::steady_clock::time_point now);

    /// Forgets all sessions.
    void restart() { sessions_.clear(); }

    /// Changes each frame before it is sealed and sent; not set: none is changed.
    std::function<void(char *frame, std::size_t &length)> damage;

    /// Whether an answer, named by its template, is lost on the way; not set: none is.
    std::function<bool(std::uint16_t templateId)> loses;

    std::chrono::milliseconds delay{0};  ///< Of each answer.
    std::vector<std::uint8_t> secret{1, 2, 3};
    bool isMute = false;
    bool isLeading = true;
    int connectRequests = 0;
    stowage::codecs::ResultCode::Value answer = stowage::codecs::ResultCode::OK;  ///< To commands.
    stowage::codecs::Reason::Value reason = stowage::codecs::Reason::NONE;        ///< To commands.
    std::int64_t fence = 1'000;                                                   ///< Of the next ack.
    std::vector<std::int64_t> fences;                                             ///< That keepalives brought.
    std::vector<std::uint16_t> heard;                                             ///< Templates, in the order of arrival.
    std::uint64_t capacityBytes = 0;
    std::size_t peerCount = 0;
    bool isDiskEmpty = false;
    bool isDiskMaybeEmpty = false;
    stowage::codecs::Safeguard::Value storedId = stowage::codecs::Safeguard::NOT_STATED;
    std::string diskName;
    std::int64_t fileSystem = 0;
    bool isInMemory = false;
    std::vector<std::uint32_t> diskFigures;  ///< In the order of the schema.

private:
    struct Session {
        std::uint32_t sender;
        stowage::HmacSha256 mac;
        std::int64_t sent;
    };

    struct Answer {
        std::chrono::steady_clock::time_point due;
        sockaddr_in to;
        std::string bytes;
    };

    void onDatagram(std::size_t length);
    void onAnsweredChallenge(std::size_t length);
    void onFrame(std::int64_t sessionId, Session &session, std::size_t length);
    void onKeepAlive(std::size_t length);
    void send(const char *bytes, std::size_t length);
    void sendEvent(std::int64_t correlationId, std::int64_t sessionId, stowage::codecs::ResultCode::Value result,
                   stowage::codecs::Reason::Value why, const std::string &detail);
    void sendOpen(std::size_t length);
    void sendSealed(std::int64_t sessionId, Session &session, std::size_t frameLength);

    int descriptor_;
    std::uint16_t port_ = 0;
    sockaddr_in from_{};
    std::chrono::steady_clock::time_point now_;
    std::deque<Answer> answers_;
    std::map<std::uint16_t, std::int64_t> sessionByPort_;
    std::set<std::int64_t> proved_;
    std::int64_t lastSession_ = 100;
    std::map<std::int64_t, Session> sessions_;
    char in_[stowage::DatagramSeal::kMaxLength] = {};
    char out_[stowage::DatagramSeal::kMaxLength] = {};
};
