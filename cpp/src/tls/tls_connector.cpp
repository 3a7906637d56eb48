#include "../chunk_session.hpp"
#include "../session.hpp"
#include "tls_session.hpp"

#include <array>
#include <utility>

namespace stowage {
namespace {

/// Adapts a TlsSession to the chunk's driver.
class TlsChunkSession final : public ChunkSession {
public:
    TlsChunkSession(const ChunkClient::Context &context, std::shared_ptr<ConnectionPool> pool, Identity &identity, Listener &listener)
        : session_({context.server, context.secret, context.connectTimeout, context.reconnectDelay, context.maxReconnectDelay},
                   std::move(pool), identity, forwardTo(listener)) {}

    int poll(std::int64_t nowNs) override { return session_.poll(TlsSession::Time(std::chrono::nanoseconds(nowNs))); }
    char *frame() override { return frame_.data(); }
    bool send(std::size_t length) override { return session_.offer(frame_.data(), length); }
    void reopen() override { session_.reopen(); }
    void close() override { session_.close(); }
    [[nodiscard]] int descriptor() const override { return session_.descriptor(); }
    [[nodiscard]] bool waitsToWrite() const override { return session_.waitsToWrite(); }

private:
    static TlsSession::Listener forwardTo(Listener &listener) {
        TlsSession::Listener forwarding;
        forwarding.onOpen = [&listener] { listener.onOpen(); };
        forwarding.onFrame = [&listener](const Frame &frame, TlsSession::Time) { listener.onFrame(frame); };
        forwarding.onLost = [&listener](const std::string &text) { listener.onLost(text); };
        forwarding.onConnectFailed = [&listener](const std::string &text) { listener.onConnectFailed(text); };
        forwarding.onRefusedForGood = [&listener](const Refusal &refusal) { listener.onRefusedForGood(refusal); };
        return forwarding;
    }

    TlsSession session_;
    std::array<char, Session::kMaxFrameLength> frame_{};
};

class TlsConnector final : public ChunkConnector {
public:
    explicit TlsConnector(TlsFiles files) : pool_(std::make_shared<ConnectionPool>(std::move(files), codecs::Role::CHUNK)) {}

    std::unique_ptr<ChunkSession> newSession(const ChunkClient::Context &context, Identity &identity,
                                             ChunkSession::Listener &listener) override {
        return std::make_unique<TlsChunkSession>(context, pool_, identity, listener);
    }

private:
    const std::shared_ptr<ConnectionPool> pool_;
};

}  // namespace

std::shared_ptr<ChunkConnector> makeTlsConnector(TlsFiles files) { return std::make_shared<TlsConnector>(std::move(files)); }

}  // namespace stowage
