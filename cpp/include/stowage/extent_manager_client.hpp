#pragma once

#include <stowage/extent_protocol.hpp>

namespace stowage {

/// The client of an extent manager: ExtentProtocol in a session over TLS 1.3, which finds the leader and reconnects by itself.
/// Drive it by calling poll() some times a second, and whenever its descriptor is ready. It waits for nothing; host names are
/// looked up as ChunkClient does. Not thread-safe.
class ExtentManagerClient : public ExtentProtocol {
public:
    struct Context : ExtentProtocol::Context {
        /// The server's `tls.endpoint`, as "host:port" or "[fd00::1]:port"; of a cluster all members, with commas between them.
        /// The certificate of each must name the host or address that stands here.
        std::string server;

        // The files are read again for each session, so they may change while the program runs.
        std::string caFile;           ///< PEM: who signed the server's certificate. Empty: those that the system trusts.
        std::string certificateFile;  ///< PEM: this client's own, with OU=extent-manager. Empty: it has none.
        std::string keyFile;          ///< PEM: the key of that, without a passphrase.
        std::string secretsFile;      ///< For a client without a certificate. Empty: the server has no secrets.

        Nanoseconds connectTimeout = std::chrono::seconds(10);       ///< For each step. Members of a cluster get less at first.
        Nanoseconds reconnectDelay = std::chrono::milliseconds(50);  ///< Before the next session; doubles each time.
        Nanoseconds maxReconnectDelay = std::chrono::seconds(5);

        /// One line for people: a session was lost or could not be opened. It is tried again by itself.
        std::function<void(const std::string &text)> onTrouble;
    };

    /// Throws std::invalid_argument where the context cannot be right, std::runtime_error where a file cannot be used, and
    /// never for the network.
    explicit ExtentManagerClient(Context context);
    ~ExtentManagerClient();

    /// One step: session, replies, timeouts, heartbeats, reports. Returns how much was done; wait only after 0.
    int poll();

    /// The same at a time that the caller has read already, or made up; it never goes back.
    int poll(Time now);

    /// Of the socket, to wait for; -1: none is open. Another one after each reconnect.
    /// During a failover, it may be an epoll descriptor that becomes readable when the next leader announces itself.
    [[nodiscard]] int descriptor() const;

    /// What to wait for there: POLLIN, and POLLOUT while something cannot be written.
    [[nodiscard]] short events() const;

    /// Ends the session; what is in flight ends with onUnknown. The destructor ends it without a callback.
    void close();

private:
    std::unique_ptr<class TlsSession> session_;
};

}  // namespace stowage
