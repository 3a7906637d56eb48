#include "fake_tls_server.hpp"

#include "../src/datagram_seal.hpp"
#include "../src/frame.hpp"

#include <stowage_codecs/Challenge.h>
#include <stowage_codecs/ChallengeResponse.h>
#include <stowage_codecs/ConnectEm.h>
#include <stowage_codecs/ConnectEmReply.h>
#include <stowage_codecs/ConnectRequest.h>
#include <stowage_codecs/KeepAlive.h>
#include <stowage_codecs/KeepAliveReply.h>
#include <stowage_codecs/RegisterChunk.h>
#include <stowage_codecs/RegisterChunkReply.h>
#include <stowage_codecs/RegisterNode.h>
#include <stowage_codecs/RegisterNodeReply.h>
#include <stowage_codecs/ReportSpaceEnd.h>
#include <stowage_codecs/ReportSpaceReply.h>
#include <stowage_codecs/ReservationsQuery.h>
#include <stowage_codecs/ReservationsReply.h>
#include <stowage_codecs/ReserveForAllocationReply.h>
#include <stowage_codecs/SessionClose.h>
#include <stowage_codecs/SessionEvent.h>
#include <stowage_codecs/SessionKeepAlive.h>
#include <stowage_codecs/StreamHeader.h>

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>

namespace {

namespace codecs = stowage::codecs;

constexpr std::int64_t kSession = 77;

template <typename Write>
std::string temporaryFile(Write write) {
    std::string name = std::string(P_tmpdir) + "/stowage-test-XXXXXX";
    FILE *const file = fdopen(mkstemp(name.data()), "w");
    write(file);
    fclose(file);
    return name;
}

template <typename Message, typename Fill>
std::string encoded(Fill fill) {
    std::string frame(1024, 0);
    Message message;
    fill(message.wrapAndApplyHeader(frame.data(), 0, frame.size()));
    return frame.substr(0, codecs::MessageHeader::encodedLength() + message.encodedLength());
}

/// This server's writes to a client that has gone must not end the test. Those of the client would.
struct IgnoredPipe {
    ~IgnoredPipe() { std::signal(SIGPIPE, SIG_DFL); }
    void (*before)(int) = std::signal(SIGPIPE, SIG_IGN);
};

}  // namespace

Certificate::Certificate(const std::string &names, long validForSeconds, const Certificate *issuer) {
    EVP_PKEY_CTX *const maker = EVP_PKEY_CTX_new_id(EVP_PKEY_ED25519, nullptr);
    EVP_PKEY_keygen_init(maker);
    EVP_PKEY_keygen(maker, &key_);
    X509_set_version(made_, 2);
    X509_gmtime_adj(X509_getm_notBefore(made_), -3600);
    X509_gmtime_adj(X509_getm_notAfter(made_), validForSeconds);
    X509_set_pubkey(made_, key_);
    keyFile = temporaryFile([&](FILE *to) { PEM_write_PrivateKey(to, key_, nullptr, nullptr, 0, nullptr, nullptr); });
    X509_NAME_add_entry_by_txt(X509_get_subject_name(made_), "O", MBSTRING_ASC,
                               reinterpret_cast<const unsigned char *>(keyFile.c_str()), -1, -1, 0);
    const Certificate &signer = issuer == nullptr ? *this : *issuer;
    X509_set_issuer_name(made_, X509_get_subject_name(signer.made_));
    X509_EXTENSION *const alternatives = X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, names.c_str());
    X509_add_ext(made_, alternatives, -1);
    X509_EXTENSION *const maySign = X509V3_EXT_conf_nid(nullptr, nullptr, NID_basic_constraints, "CA:TRUE");
    X509_add_ext(made_, maySign, -1);
    X509_sign(made_, signer.key_, nullptr);
    file = temporaryFile([&](FILE *to) { PEM_write_X509(to, made_); });
    X509_EXTENSION_free(alternatives);
    X509_EXTENSION_free(maySign);
    EVP_PKEY_CTX_free(maker);
}

Certificate::~Certificate() {
    X509_free(made_);
    EVP_PKEY_free(key_);
    unlink(file.c_str());
    unlink(keyFile.c_str());
}

FakeTlsServer::FakeTlsServer(const Certificate &own, const Certificate *ofClients)
    : context_(SSL_CTX_new(TLS_server_method())), listener_(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0)) {
    SSL_CTX_use_certificate_chain_file(context_, own.file.c_str());
    SSL_CTX_use_PrivateKey_file(context_, own.keyFile.c_str(), SSL_FILETYPE_PEM);
    SSL_CTX_set_mode(context_, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
    const unsigned char sessionContext = 1;
    SSL_CTX_set_session_id_context(context_, &sessionContext, 1);
    if (ofClients != nullptr) {
        SSL_CTX_load_verify_locations(context_, ofClients->file.c_str(), nullptr);
        SSL_CTX_set_verify(context_, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    }
    SSL_CTX_set_alpn_select_cb(
        context_,
        [](SSL *, const unsigned char **chosen, unsigned char *length, const unsigned char *offered, unsigned count, void *self) {
            static_cast<FakeTlsServer *>(self)->offeredProtocols.assign(offered, offered + count);
            *chosen = offered + 1;
            *length = offered[0];
            return static_cast<FakeTlsServer *>(self)->speaksStowage ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
        },
        this);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t length = sizeof address;
    const int on = 1;
    setsockopt(listener_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    if (bind(listener_, reinterpret_cast<sockaddr *>(&address), length) != 0 || listen(listener_, 16) != 0 ||
        getsockname(listener_, reinterpret_cast<sockaddr *>(&address), &length) != 0) {
        throw std::runtime_error("cannot listen on loopback");
    }
    port_ = ntohs(address.sin_port);
}

FakeTlsServer::~FakeTlsServer() {
    cut();
    for (const int dropped : droppedSockets_) {
        close(dropped);
    }
    close(listener_);
    SSL_CTX_free(context_);
}

void FakeTlsServer::cut() {
    SSL_free(ssl_);
    ssl_ = nullptr;
    if (socket_ >= 0) {
        close(socket_);
    }
    socket_ = -1;
    sessions.clear();
    standbyStreams.clear();
    in_.clear();
    out_.clear();
}

void FakeTlsServer::dropPackets() {
    droppedSockets_.push_back(dup(socket_));
    cut();
}

void FakeTlsServer::poll() {
    if (!reads) {
        return;
    }
    const IgnoredPipe ignored;
    if (const int next = accept4(listener_, nullptr, nullptr, SOCK_NONBLOCK); next >= 0) {
        cut();
        connections++;
        socket_ = next;
        ssl_ = SSL_new(context_);
        SSL_set_fd(ssl_, socket_);
        SSL_set_max_proto_version(ssl_, speaksOnlyTls12 ? TLS1_2_VERSION : TLS1_3_VERSION);
        SSL_set_accept_state(ssl_);
    }
    if (ssl_ == nullptr) {
        return;
    }
    char bytes[16 << 10];
    for (std::size_t count = 0; SSL_read_ex(ssl_, bytes, sizeof bytes, &count) == 1;) {
        in_.append(bytes, count);
    }
    for (std::uint32_t whole = 0; in_.size() >= 6; in_.erase(0, whole)) {
        std::memcpy(&whole, in_.data(), sizeof whole);
        whole = ntohl(whole);
        if (in_.size() < whole) {
            break;
        }
        onFrame(in_.substr(6, whole - 6));
    }
    for (std::size_t count = 0; !out_.empty() && SSL_write_ex(ssl_, out_.data(), out_.size(), &count) == 1;) {
        out_.erase(0, count);
    }
    ERR_clear_error();
}

void FakeTlsServer::sendBytes(const std::string &bytes) { out_ += bytes; }

std::string FakeTlsServer::framed(const std::string &frame, std::uint32_t stream) {
    if (stream != 0) {
        return framed(encoded<codecs::StreamHeader>([&](auto &header) { header.stream(stream); }) + frame);
    }
    const std::uint32_t whole = htonl(static_cast<std::uint32_t>(frame.size() + 6));
    return std::string(reinterpret_cast<const char *>(&whole), sizeof whole) + "\xEB\x50" + frame;
}

std::string FakeTlsServer::grant(std::int64_t request, int items) {
    return encoded<codecs::ReserveForAllocationReply>([&](auto &reply) {
        reply.header().correlationId(request).position(kGrantPosition);
        for (auto &item = reply.itemsCount(static_cast<std::uint16_t>(items)); item.hasNext();) {
            item.next().segmentBytes(1 << 20).extents(1).segmentsPerExtent(1).chunksCount(1).next().chunk(5);
        }
    });
}

void FakeTlsServer::endSession(std::uint32_t stream, const std::string &detail) {
    const std::string frame = encoded<codecs::SessionEvent>([&](auto &event) {
        event.sessionId(kSession).result(codecs::ResultCode::CONFLICT).closed(codecs::BooleanType::TRUE).putDetail(detail);
    });
    sessions.erase(stream);
    sendBytes(framed(frame, stream));
}

void FakeTlsServer::lead() {
    leader.clear();
    for (const std::uint32_t stream : standbyStreams) {
        sendBytes(framed(
            encoded<codecs::SessionEvent>([](auto &event) { event.result(codecs::ResultCode::OK).putDetail(std::string("leader")); }),
            stream));
    }
    standbyStreams.clear();
}

void FakeTlsServer::onFrame(std::string frame) {
    isResumed = SSL_session_reused(ssl_) == 1;
    std::uint32_t stream = 0;
    if (const stowage::Frame first(frame.data(), frame.size()); first.templateId() == codecs::StreamHeader::sbeTemplateId()) {
        stream = first.as<codecs::StreamHeader>().stream();
        frame.erase(0, codecs::StreamHeader::sbeBlockAndHeaderLength());
    }
    const auto respond = [&](const std::string &reply) { sendBytes(framed(reply, stream)); };
    frames.push_back(frame);
    const stowage::Frame arrived(frame.data(), frame.size());
    const codecs::CommandHeader header(frame.data(), codecs::MessageHeader::encodedLength(), frame.size(), 0);
    const auto verdict = [&](codecs::ResultCode::Value result, const std::string &detail,
                             codecs::Reason::Value reason = codecs::Reason::NONE) {
        if (result == codecs::ResultCode::OK) {
            sessions[stream] = header.sender();
        }
        respond(encoded<codecs::SessionEvent>([&](auto &event) {
            event.correlationId(header.correlationId()).sessionId(kSession).protocolVersion(1 << 8).result(result);
            event.reason(reason).maxCommandLength(maxCommandLength).putDetail(detail);
        }));
    };
    const auto answer = [&](auto &reply) { reply.header().correlationId(header.correlationId()); };
    switch (arrived.templateId()) {
        case codecs::ConnectRequest::sbeTemplateId():
            if (supportsStandbys && arrived.as<codecs::ConnectRequest>().getResponseChannelAsString() == "standby") {
                standbyStreams.insert(stream);
                if (confirmsStandbys) {
                    verdict(codecs::ResultCode::NOT_LEADER, "standby");
                }
            } else if (knowsNoLeader || !leader.empty()) {
                verdict(codecs::ResultCode::NOT_LEADER, leader);
            } else if (isCertificateRevoked) {
                verdict(codecs::ResultCode::NOT_AUTHORISED, "the certificate is revoked", codecs::Reason::CREDENTIALS_REVOKED);
            } else if (SSL_CTX_get_verify_mode(context_) != SSL_VERIFY_NONE) {
                verdict(codecs::ResultCode::OK, supportsStandbys ? "standby" : "");
            } else {
                respond(encoded<codecs::Challenge>(
                    [&](auto &challenge) { challenge.correlationId(header.correlationId()).sessionId(kSession); }));
            }
            break;
        case codecs::ChallengeResponse::sbeTemplateId(): {
            const auto proof =
                stowage::sessionProof(secret.data(), secret.size(), {}, kSession, header.role(), header.sender());
            const bool isRight =
                secret.empty() || std::memcmp(arrived.as<codecs::ChallengeResponse>().proof(), proof.data(), proof.size()) == 0;
            verdict(isRight ? codecs::ResultCode::OK : codecs::ResultCode::NOT_AUTHORISED, isRight ? "" : "wrong secret",
                    isRight ? codecs::Reason::NONE : codecs::Reason::CREDENTIALS_WRONG);
            break;
        }
        case codecs::SessionKeepAlive::sbeTemplateId(): respond(frame); break;
        case codecs::SessionClose::sbeTemplateId(): sessions.erase(stream); break;
        case codecs::RegisterNode::sbeTemplateId(): respond(encoded<codecs::RegisterNodeReply>(answer)); break;
        case codecs::RegisterChunk::sbeTemplateId():
            respond(encoded<codecs::RegisterChunkReply>([&](auto &reply) {
                answer(reply.chunk(arrived.as<codecs::RegisterChunk>().port()));
                if (chunksOutOfScope.count(reply.chunk()) > 0) {
                    reply.header().result(codecs::ResultCode::NOT_AUTHORISED).reason(codecs::Reason::OUT_OF_SCOPE);
                }
            }));
            break;
        case codecs::KeepAlive::sbeTemplateId():
            if (sessions.count(stream) > 0) {
                respond(encoded<codecs::KeepAliveReply>([&](auto &reply) { answer(reply.fence(sessions[stream])); }));
            }
            break;
        case codecs::ConnectEm::sbeTemplateId(): respond(encoded<codecs::ConnectEmReply>(answer)); break;
        case codecs::ReportSpaceEnd::sbeTemplateId():
            if (answersReports) {
                respond(encoded<codecs::ReportSpaceReply>(answer));
            }
            break;
        case codecs::ReservationsQuery::sbeTemplateId():
            respond(encoded<codecs::ReservationsReply>([&](auto &reply) {
                answer(reply);
                reply.rowsCount(0);
            }));
            break;
        default: break;
    }
}
