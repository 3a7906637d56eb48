#include "tls_session.hpp"

#include <poll.h>

namespace stowage {

ExtentManagerClient::ExtentManagerClient(Context context) : ExtentProtocol(context) {
    TlsSession::Listener listener;
    listener.onOpen = [this] { onConnected(*session_); };
    listener.onFrame = [this](const Frame &frame, Time now) { onFrame(frame, now); };
    listener.onLost = [this] { onDisconnected(); };
    listener.onRefusedForGood = [this](const Refusal &refusal) { stop(refusal); };
    session_ = std::make_unique<TlsSession>(std::move(context), identity(), std::move(listener));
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
