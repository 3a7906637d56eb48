#pragma once

#include "../datagram_socket.hpp"

#include <stowage_codecs/Role.h>

#include <map>
#include <memory>
#include <stdexcept>

struct bio_st;
struct ssl_st;
struct ssl_ctx_st;

namespace stowage {

class SessionTicket;

/// Whom a client trusts, and who it is, as its files said when this was made.
class TlsCredentials {
public:
    /// Empty names: the system's authorities; no certificate. Throws std::runtime_error, whose text says what to do.
    TlsCredentials(const std::string &caFile, const std::string &certificateFile, const std::string &keyFile,
                   codecs::Role::Value role);

private:
    friend class TlsStream;
    std::unique_ptr<ssl_ctx_st, void (*)(ssl_ctx_st *)> context_;
    std::map<std::string, std::shared_ptr<SessionTicket>> tickets_;  ///< By host name and socket address.
};

/// The connection has ended, or never began. The text is for people.
struct BrokenStream : std::runtime_error {
    using std::runtime_error::runtime_error;
};

/// One TCP connection with TLS 1.3 and the protocol `stowage/1`. Never waits, and raises no SIGPIPE. All calls throw BrokenStream.
class TlsStream {
public:
    /// Begins to connect. The server's certificate must name the host, which may be an address.
    TlsStream(TlsCredentials &credentials, const std::string &host, const SocketAddress &address);
    ~TlsStream();
    TlsStream(const TlsStream &) = delete;
    TlsStream &operator=(const TlsStream &) = delete;

    /// Goes on with the handshakes of TCP and TLS; true once they are done.
    bool connect();

    /// 0: nothing has arrived.
    std::size_t read(char *bytes, std::size_t capacity);

    /// 0: there is no room. What was not taken must be offered again, before anything else.
    std::size_t write(const char *bytes, std::size_t length);

    [[nodiscard]] int descriptor() const { return socket_.descriptor; }
    [[nodiscard]] bool hasBegunHandshake() const { return isTcpConnected_; }

    /// Whether the last attempt to write found no room, or no connection yet.
    [[nodiscard]] bool waitsToWrite() const { return socket_.isFull; }

private:
    struct Socket {
        ~Socket();

        int descriptor = -1;
        int error = 0;
        bool isFull = false;
    };

    static bio_st *bioOf(Socket &socket);

    /// Returns where the result only says that the call has to be repeated.
    void check(int result);

    Socket socket_;
    std::shared_ptr<SessionTicket> ticket_;
    std::unique_ptr<ssl_st, void (*)(ssl_st *)> ssl_;
    std::string host_;
    bool isTcpConnected_ = false;
    bool isBroken_ = false;
};

}  // namespace stowage
