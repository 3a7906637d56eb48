#include "tls_stream.hpp"

#include "session_ticket.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <string_view>

namespace stowage {
namespace {

/// For ALPN, with its length before it.
constexpr std::string_view kProtocol = "\x09stowage/1";

/// The second name is never selected. It lets a busy server complete the handshakes of other clients first.
constexpr std::string_view kChunkProtocols = "\x09stowage/1\x0Dstowage-chunk";

/// Empties the thread's queue of OpenSSL's errors, and tells the first: the cause.
std::string takeError() {
    const unsigned long first = ERR_get_error();
    ERR_clear_error();
    if (ERR_GET_LIB(first) == ERR_LIB_SYS) {
        return std::strerror(ERR_GET_REASON(first));
    }
    const char *const text = ERR_reason_error_string(first);
    return text == nullptr ? "no reason is given" : text;
}

void requireFile(int result, const std::string &what) {
    if (result != 1) {
        throw std::runtime_error("cannot use " + what + " (" + takeError() + ")");
    }
}

bool isAddress(const std::string &host) {
    in6_addr any{};
    return inet_pton(AF_INET, host.c_str(), &any) == 1 || inet_pton(AF_INET6, host.c_str(), &any) == 1;
}

bool isToRepeat(int error) { return error == EAGAIN || error == EINTR; }

std::string distrust(long verdict, const std::string &host) {
    const std::string why = std::string(" (") + X509_verify_cert_error_string(verdict) + "); ";
    if (verdict == X509_V_ERR_HOSTNAME_MISMATCH || verdict == X509_V_ERR_IP_ADDRESS_MISMATCH) {
        return "the server's certificate is not for " + host + why + "use a name that it has, or give it this one";
    }
    if (verdict == X509_V_ERR_CERT_HAS_EXPIRED || verdict == X509_V_ERR_CERT_NOT_YET_VALID) {
        return "the server's certificate is not valid now" + why + "renew it, or set this machine's clock";
    }
    return "the server's certificate is not trusted" + why + "caFile must hold the authority that signed it";
}

bool isAboutOurCertificate(unsigned long error) {
    const int alert = ERR_GET_LIB(error) == ERR_LIB_SSL ? ERR_GET_REASON(error) - SSL_AD_REASON_OFFSET : 0;
    return (alert >= SSL_AD_BAD_CERTIFICATE && alert <= SSL_AD_CERTIFICATE_UNKNOWN) || alert == SSL_AD_UNKNOWN_CA ||
           alert == SSL_AD_CERTIFICATE_REQUIRED;
}

}  // namespace

TlsCredentials::TlsCredentials(const std::string &caFile, const std::string &certificateFile, const std::string &keyFile,
                               codecs::Role::Value role)
    : context_(SSL_CTX_new(TLS_client_method()), SSL_CTX_free) {
    SSL_CTX *const context = context_.get();
    requireFile(context != nullptr && SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) == 1, "TLS 1.3");
    ERR_clear_error();
    const std::string_view protocols = role == codecs::Role::CHUNK ? kChunkProtocols : kProtocol;
    requireFile(SSL_CTX_set_alpn_protos(context, reinterpret_cast<const unsigned char *>(protocols.data()),
                                        static_cast<unsigned>(protocols.size())) == 0,
                "ALPN");
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
    // As in Java, each certificate of caFile is a trust anchor. OpenSSL would insist on a self-signed one.
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
    SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_CLIENT | SSL_SESS_CACHE_NO_INTERNAL_STORE);
    SSL_CTX_sess_set_new_cb(context, [](SSL *ssl, SSL_SESSION *session) {
        static_cast<SessionTicket *>(SSL_get_app_data(ssl))->store(session);
        return 0;
    });
    // Else OpenSSL would wait for a passphrase at the terminal.
    SSL_CTX_set_default_passwd_cb(context, [](char *, int, int, void *) { return 0; });
    if (caFile.empty()) {
        requireFile(SSL_CTX_set_default_verify_paths(context), "the system's certificate authorities");
    } else {
        requireFile(SSL_CTX_load_verify_locations(context, caFile.c_str(), nullptr), caFile + " as authorities in PEM");
    }
    if (!certificateFile.empty()) {
        requireFile(SSL_CTX_use_certificate_chain_file(context, certificateFile.c_str()),
                    certificateFile + " as a certificate in PEM");
        requireFile(SSL_CTX_use_PrivateKey_file(context, keyFile.c_str(), SSL_FILETYPE_PEM) == 1 &&
                        SSL_CTX_check_private_key(context) == 1,
                    keyFile + " as the key of " + certificateFile + ", in PEM and without a passphrase");
    }
}

/// OpenSSL's own BIO for sockets uses write(), which raises SIGPIPE.
BIO *TlsStream::bioOf(Socket &socket) {
    static BIO_METHOD *const method = [] {
        BIO_METHOD *const made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "stowage socket");
        BIO_meth_set_write(made, [](BIO *bio, const char *bytes, int length) {
            Socket &to = *static_cast<Socket *>(BIO_get_data(bio));
            const ssize_t sent = send(to.descriptor, bytes, static_cast<std::size_t>(length), MSG_NOSIGNAL);
            to.error = sent < 0 ? errno : 0;
            to.isFull = isToRepeat(to.error);
            BIO_clear_retry_flags(bio);
            BIO_set_flags(bio, to.isFull ? BIO_FLAGS_WRITE | BIO_FLAGS_SHOULD_RETRY : 0);
            return static_cast<int>(sent);
        });
        BIO_meth_set_read(made, [](BIO *bio, char *bytes, int capacity) {
            Socket &from = *static_cast<Socket *>(BIO_get_data(bio));
            const ssize_t received = recv(from.descriptor, bytes, static_cast<std::size_t>(capacity), 0);
            from.error = received < 0 ? errno : 0;
            BIO_clear_retry_flags(bio);
            BIO_set_flags(bio, isToRepeat(from.error) ? BIO_FLAGS_READ | BIO_FLAGS_SHOULD_RETRY : 0);
            return static_cast<int>(received);
        });
        BIO_meth_set_ctrl(made, [](BIO *, int command, long, void *) { return command == BIO_CTRL_FLUSH ? 1L : 0L; });
        return made;
    }();
    BIO *const bio = BIO_new(method);
    if (bio == nullptr) {
        throw BrokenStream("TLS cannot begin (" + takeError() + ")");
    }
    BIO_set_data(bio, &socket);
    BIO_set_init(bio, 1);
    return bio;
}

TlsStream::Socket::~Socket() {
    if (descriptor >= 0) {
        close(descriptor);
    }
}

TlsStream::TlsStream(TlsCredentials &credentials, const std::string &host, const SocketAddress &address)
    : ssl_(SSL_new(credentials.context_.get()), SSL_free), host_(host) {
    SSL *const ssl = ssl_.get();
    if (ssl == nullptr ||
        (isAddress(host) ? X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host.c_str()) != 1
                         : X509_VERIFY_PARAM_set1_host(SSL_get0_param(ssl), host.c_str(), host.size()) != 1 ||
                               SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host_.data()) != 1)) {
        throw BrokenStream("TLS cannot begin (" + takeError() + ")");
    }
    SSL_set_hostflags(ssl, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    BIO *const bio = bioOf(socket_);
    SSL_set_bio(ssl, bio, bio);

    // The key includes the host, because a resumed handshake does not verify the server's name again.
    auto &ticket = credentials.tickets_[host + '/' + std::string(reinterpret_cast<const char *>(&address.bytes), address.length)];
    if (!ticket) {
        ticket = std::make_shared<SessionTicket>();
    }
    ticket_ = ticket;
    ticket_->moveTo(ssl);
    SSL_set_app_data(ssl, ticket_.get());

    const int on = 1;
    socket_.descriptor = socket(address.bytes.ss_family, SOCK_STREAM, 0);
    if (socket_.descriptor < 0 || fcntl(socket_.descriptor, F_SETFL, O_NONBLOCK) != 0 ||
        fcntl(socket_.descriptor, F_SETFD, FD_CLOEXEC) != 0 ||
        setsockopt(socket_.descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 ||
        (::connect(socket_.descriptor, reinterpret_cast<const sockaddr *>(&address.bytes), address.length) != 0 &&
         errno != EINPROGRESS && errno != EINTR)) {
        throw BrokenStream(std::string("cannot connect (") + std::strerror(errno) + ")");
    }
    socket_.isFull = true;
}

TlsStream::~TlsStream() {
    if (!isBroken_ && SSL_is_init_finished(ssl_.get()) == 1) {
        SSL_shutdown(ssl_.get());
        ERR_clear_error();
    }
}

bool TlsStream::connect() {
    if (!isTcpConnected_) {
        pollfd ready{socket_.descriptor, POLLOUT, 0};
        if (poll(&ready, 1, 0) <= 0) {
            return false;
        }
        int error = 0;
        socklen_t length = sizeof error;
        getsockopt(socket_.descriptor, SOL_SOCKET, SO_ERROR, &error, &length);
        if (error != 0) {
            throw BrokenStream(std::string("cannot connect (") + std::strerror(error) +
                               "); check that the server runs, and its tls.endpoint");
        }
        isTcpConnected_ = true;
    }
    ERR_clear_error();
    if (const int result = SSL_connect(ssl_.get()); result != 1) {
        check(result);
        return false;
    }
    const unsigned char *chosen = nullptr;
    unsigned length = 0;
    SSL_get0_alpn_selected(ssl_.get(), &chosen, &length);
    if (std::string_view(reinterpret_cast<const char *>(chosen), length) != kProtocol.substr(1)) {
        throw BrokenStream("it speaks TLS, but not stowage/1; name the server's tls.endpoint, and let no proxy end TLS");
    }
    return true;
}

std::size_t TlsStream::read(char *bytes, std::size_t capacity) {
    std::size_t count = 0;
    ERR_clear_error();
    if (SSL_read_ex(ssl_.get(), bytes, capacity, &count) != 1) {
        check(0);
    }
    return count;
}

std::size_t TlsStream::write(const char *bytes, std::size_t length) {
    std::size_t count = 0;
    ERR_clear_error();
    if (SSL_write_ex(ssl_.get(), bytes, length, &count) != 1) {
        check(0);
    }
    return count;
}

void TlsStream::check(int result) {
    const int kind = SSL_get_error(ssl_.get(), result);
    if (kind == SSL_ERROR_WANT_READ || kind == SSL_ERROR_WANT_WRITE) {
        return;
    }
    isBroken_ = true;
    const bool isOurs = isAboutOurCertificate(ERR_peek_error());
    const std::string why = takeError();
    if (const long verdict = SSL_get_verify_result(ssl_.get()); verdict != X509_V_OK) {
        throw BrokenStream(distrust(verdict, host_));
    }
    if (isOurs) {
        throw BrokenStream("the server does not take this client's certificate (" + why +
                           "); it must be valid, and signed by an authority of tls.client-ca");
    }
    if (kind == SSL_ERROR_SSL) {
        throw BrokenStream("TLS has failed (" + why + "); check that this is the server's tls.endpoint");
    }
    throw BrokenStream(socket_.error == 0 ? "the server has closed the connection"
                                          : std::string("the connection broke (") + std::strerror(socket_.error) + ")");
}

}  // namespace stowage
