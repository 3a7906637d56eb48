#ifndef STOWAGE_TLS_SESSION_TICKET_HPP
#define STOWAGE_TLS_SESSION_TICKET_HPP

#include <openssl/ssl.h>

#include <memory>
#include <mutex>

namespace stowage {

/// The latest TLS session ticket of one server. Thread-safe.
class SessionTicket {
public:
    /// Keeps a copy, because OpenSSL invalidates the original if its connection breaks.
    void store(SSL_SESSION *session) {
        const std::lock_guard lock(mutex_);
        session_.reset(SSL_SESSION_dup(session));
    }

    /// Lets a new connection resume the session. A ticket is used once, so one that causes a failure does not do so again.
    void moveTo(SSL *connection) {
        const std::lock_guard lock(mutex_);
        if (session_) {
            SSL_set_session(connection, session_.get());
            session_.reset();
        }
    }

private:
    std::mutex mutex_;
    std::unique_ptr<SSL_SESSION, void (*)(SSL_SESSION *)> session_{nullptr, SSL_SESSION_free};
};

}  // namespace stowage

#endif
