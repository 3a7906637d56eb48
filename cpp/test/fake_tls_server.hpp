#pragma once

#include <openssl/ssl.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

/// A key and a certificate in temporary files. Without an issuer it has signed itself, and so is its own authority.
struct Certificate {
    /// The names as OpenSSL writes them: "IP:127.0.0.1,DNS:localhost".
    explicit Certificate(const std::string &names, long validForSeconds = 3600, const Certificate *issuer = nullptr);
    ~Certificate();
    Certificate(const Certificate &) = delete;

    std::string file;
    std::string keyFile;

private:
    EVP_PKEY *key_ = nullptr;
    X509 *made_ = X509_new();
};

/// The TLS port of a server, on loopback and in the test's thread, with one connection at a time. It opens sessions and returns
/// keepalives, takes any extent manager and its reports, and leaves all other frames of extent managers unanswered.
/// A chunk gets its port as its ID, and its keepalives are acknowledged with the sender of its session as the fence.
class FakeTlsServer {
public:
    /// With an authority for clients, it asks for their certificate and no proof.
    explicit FakeTlsServer(const Certificate &own, const Certificate *ofClients = nullptr);
    ~FakeTlsServer();

    [[nodiscard]] std::string endpoint(const std::string &host = "127.0.0.1") const { return host + ":" + std::to_string(port_); }

    void poll();
    void sendBytes(const std::string &bytes);

    /// A reply to a reservation, with so many items of one segment each.
    static std::string grant(std::int64_t request, int items);
    static constexpr std::int64_t kGrantPosition = 4096;
    static std::string framed(const std::string &frame, std::uint32_t stream = 0);

    /// Closes the session on one stream, and leaves the connection open.
    void endSession(std::uint32_t stream, const std::string &detail);

    /// Becomes the leader, and announces that on the standby stream.
    void lead();

    /// Without a word of TLS, as when a process is killed.
    void cut();

    /// Ignores the connection from now on and leaves it open, as when a firewall drops its packets.
    void dropPackets();

    bool reads = true;
    bool answersReports = true;
    bool speaksStowage = true;
    bool speaksOnlyTls12 = false;
    bool supportsStandbys = false;  ///< False: it neither offers nor accepts standby connections.
    bool confirmsStandbys = true;   ///< False: it announces itself on streams that it has never accepted.
    bool knowsNoLeader = false;
    std::string leader;  ///< Not empty: it follows that one.
    std::vector<std::uint8_t> secret;
    std::uint32_t maxCommandLength = 512 << 10;
    bool isCertificateRevoked = false;
    std::set<std::uint32_t> chunksOutOfScope;

    int connections = 0;
    bool isResumed = false;  ///< Whether the last frame came on a resumed TLS session.
    std::set<std::uint32_t> standbyStreams;
    std::string offeredProtocols;                     ///< The last client's ALPN list.
    std::map<std::uint32_t, std::uint32_t> sessions;  ///< The sender of each stream that has an open session.
    std::vector<std::string> frames;  ///< All that have arrived.

private:
    void onFrame(std::string frame);

    SSL_CTX *context_;
    SSL *ssl_ = nullptr;
    int listener_;
    int socket_ = -1;
    std::vector<int> droppedSockets_;
    std::uint16_t port_ = 0;
    std::string in_;
    std::string out_;
};
