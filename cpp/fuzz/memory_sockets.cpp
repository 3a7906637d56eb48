// Connects the clients to the MemoryServer, in place of the network and OpenSSL. Everything above these two classes is the product.

#include "../src/tls/tls_stream.hpp"
#include "memory_server.hpp"

namespace stowage {

using fuzz::MemoryServer;

TlsCredentials::TlsCredentials(const std::string &, const std::string &, const std::string &, codecs::Role::Value)
    : context_(nullptr, nullptr) {}

TlsStream::TlsStream(TlsCredentials &, const std::string &, const SocketAddress &) : ssl_(nullptr, nullptr) {
    socket_.descriptor = MemoryServer::current().open();
}

TlsStream::~TlsStream() = default;
TlsStream::Socket::~Socket() { MemoryServer::current().socket(descriptor).isClosed = true; }

bool TlsStream::connect() {
    isTcpConnected_ = true;
    return true;
}

std::size_t TlsStream::read(char *bytes, std::size_t capacity) {
    MemoryServer::Socket &socket = MemoryServer::current().socket(descriptor());
    if (socket.unread.empty()) {
        return socket.isClosed ? throw BrokenStream("the server has closed the connection") : 0;
    }
    std::string &next = socket.unread.front().bytes;
    const std::size_t count = next.copy(bytes, capacity);
    if (next.erase(0, count).empty()) {
        socket.unread.pop_front();
    }
    return count;
}

std::size_t TlsStream::write(const char *bytes, std::size_t length) {
    MemoryServer::current().onStreamBytes(descriptor(), {bytes, length});
    return length;
}

DatagramSocket::Result DatagramSocket::open(const std::vector<SocketAddress> &) {
    if (descriptor_ < 0) {
        descriptor_ = MemoryServer::current().open();
    }
    return Result::Done;
}

DatagramSocket::Result DatagramSocket::sendTo(const SocketAddress &address, const char *datagram, std::size_t length) {
    MemoryServer::current().onDatagram(descriptor_, address, {datagram, length});
    return Result::Done;
}

DatagramSocket::Result DatagramSocket::connect(const SocketAddress &address) {
    MemoryServer::current().socket(descriptor_).peer = address;
    return Result::Done;
}

DatagramSocket::Result DatagramSocket::send(const char *datagram, std::size_t length) {
    return sendTo(MemoryServer::current().socket(descriptor_).peer, datagram, length);
}

DatagramSocket::Result DatagramSocket::receive(char *datagram, std::size_t capacity, std::size_t &length, SocketAddress *source) {
    std::deque<MemoryServer::Packet> &unread = MemoryServer::current().socket(descriptor_).unread;
    if (unread.empty()) {
        return Result::Again;
    }
    length = unread.front().bytes.copy(datagram, capacity);
    if (source != nullptr) {
        *source = unread.front().source;
    }
    unread.pop_front();
    return Result::Done;
}

void DatagramSocket::close() { descriptor_ = -1; }

}  // namespace stowage
