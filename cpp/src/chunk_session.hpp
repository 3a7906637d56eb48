#ifndef STOWAGE_CHUNK_SESSION_HPP
#define STOWAGE_CHUNK_SESSION_HPP

#include "chunk_protocol.hpp"

namespace stowage {

/// Keeps a chunk's session with the leader open, over datagrams or TLS.
class ChunkSession : public ChunkProtocol::Transport {
public:
    /// Called by poll() and reopen().
    class Listener {
    public:
        virtual void onOpen() = 0;
        virtual void onLost(const std::string &text) = 0;
        virtual void onConnectFailed(const std::string &text) = 0;
        virtual void onRefusedForGood(const Refusal &refusal) = 0;
        virtual void onFrame(const Frame &frame) = 0;

    protected:
        ~Listener() = default;
    };

    virtual ~ChunkSession() = default;

    virtual int poll(std::int64_t nowNs) = 0;

    /// Continues under the ID that the chunk has just received. The listener gets onOpen() again.
    virtual void reopen() = 0;

    virtual void close() = 0;
    [[nodiscard]] virtual int descriptor() const = 0;
    [[nodiscard]] virtual bool waitsToWrite() const = 0;
};

/// Creates sessions on another transport than datagrams. It is an interface so that this library needs no OpenSSL.
class ChunkConnector {
public:
    virtual ~ChunkConnector() = default;

    /// The arguments must outlive the session.
    virtual std::unique_ptr<ChunkSession> newSession(const ChunkClient::Context &context, Identity &identity,
                                                     ChunkSession::Listener &listener) = 0;
};

}  // namespace stowage

#endif
