#include "../tell.hpp"
#include "tls_session.hpp"

#include <stowage/extent_manager_client.hpp>

#include <poll.h>

namespace stowage {

ExtentManagerClient::ExtentManagerClient(Context context) : ExtentProtocol(context) {
    TlsSession::Listener listener;
    listener.onOpen = [this] { onConnected(*session_); };
    listener.onFrame = [this](const Frame &frame, Time now) { onFrame(frame, now); };
    // One copy for both callbacks, because the application's function may have state.
    const auto onTrouble = std::make_shared<decltype(context.onTrouble)>(std::move(context.onTrouble));
    listener.onLost = [this, onTrouble](const std::string &text) {
        onDisconnected();
        tell(*onTrouble, "session lost: " + text);
    };
    listener.onConnectFailed = [onTrouble](const std::string &text) { tell(*onTrouble, text); };
    listener.onRefusedForGood = [this](const Refusal &refusal) { stop(refusal); };
    TlsSession::Settings settings{context.server, {}, context.connectTimeout, context.reconnectDelay, context.maxReconnectDelay};
    auto pool = std::make_shared<ConnectionPool>(
        TlsFiles{context.caFile, context.certificateFile, context.keyFile, context.secretsFile}, codecs::Role::EXTENT_MANAGER);
    session_ = std::make_unique<TlsSession>(std::move(settings), std::move(pool), identity(), std::move(listener));
}

ExtentManagerClient::~ExtentManagerClient() = default;

int ExtentManagerClient::poll() { return poll(std::chrono::steady_clock::now()); }

int ExtentManagerClient::poll(Time now) {
    const int work = session_->poll(now);
    if (isStopped()) {
        close();
    }
    return work + step(now);
}

int ExtentManagerClient::descriptor() const { return session_->descriptor(); }
short ExtentManagerClient::events() const { return session_->waitsToWrite() ? POLLIN | POLLOUT : POLLIN; }

void ExtentManagerClient::close() {
    session_->close();
    stop(std::nullopt);
    onDisconnected();
}

}  // namespace stowage
