#include "datagram_socket.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <stdexcept>

namespace stowage {
namespace {

/// An IPv4 address becomes ::ffff:a.b.c.d, as a socket for both families names it.
sockaddr_in6 asIpv6(const SocketAddress &address) {
    sockaddr_in6 six{};
    if (address.bytes.ss_family == AF_INET6) {
        std::memcpy(&six, &address.bytes, sizeof six);
        return six;
    }
    sockaddr_in four{};
    std::memcpy(&four, &address.bytes, sizeof four);
    six.sin6_family = AF_INET6;
    six.sin6_port = four.sin_port;
    six.sin6_addr.s6_addr[10] = six.sin6_addr.s6_addr[11] = 0xFF;
    std::memcpy(&six.sin6_addr.s6_addr[12], &four.sin_addr, sizeof four.sin_addr);
    return six;
}

bool isWildcard(const in6_addr &address) {
    const std::uint8_t zeros[4] = {};
    return IN6_IS_ADDR_UNSPECIFIED(&address) ||
           (IN6_IS_ADDR_V4MAPPED(&address) && std::memcmp(&address.s6_addr[12], zeros, sizeof zeros) == 0);
}

}  // namespace

bool SocketAddress::answersFrom(const SocketAddress &source) const {
    const sockaddr_in6 asked = asIpv6(*this);
    const sockaddr_in6 from = asIpv6(source);
    return asked.sin6_port == from.sin6_port &&
           (isWildcard(asked.sin6_addr) || std::memcmp(&asked.sin6_addr, &from.sin6_addr, sizeof(in6_addr)) == 0);
}

Endpoint::Endpoint(const std::string &text) {
    const std::size_t colon = text.rfind(':');
    if (colon != std::string::npos) {
        const std::size_t begin = std::min(text.find_first_not_of(' '), colon);
        host = text.substr(begin, colon - begin);
        port = text.substr(colon + 1);
    }
    const bool isBracketed = host.size() > 2 && host.front() == '[' && host.back() == ']';
    const bool isNumber = !port.empty() && port.size() <= 5 && port.find_first_not_of("0123456789") == std::string::npos;
    if (host.empty() || (!isBracketed && host.find(':') != std::string::npos) || !isNumber || std::stoi(port) == 0 ||
        std::stoi(port) > 65'535) {
        throw std::invalid_argument("'" + text + "' does not say where the server listens; write host:port, or "
                                    "all members of a cluster with commas between them");
    }
    if (isBracketed) {
        host = host.substr(1, host.size() - 2);
    }
}

std::vector<Endpoint> Endpoint::parse(const std::string &text) {
    std::vector<Endpoint> endpoints;
    for (std::size_t begin = 0, end = 0; end != std::string::npos; begin = end + 1) {
        end = text.find(',', begin);
        endpoints.emplace_back(text.substr(begin, end - begin));
    }
    return endpoints;
}

DatagramSocket::Result DatagramSocket::open(const std::vector<SocketAddress> &addresses) {
    const bool wantsIpv6 =
        std::any_of(addresses.begin(), addresses.end(), [](auto &each) { return each.bytes.ss_family == AF_INET6; });
    if (descriptor_ >= 0 && (wasIpv6Wanted_ || !wantsIpv6)) {
        return Result::Done;
    }
    close();
    wasIpv6Wanted_ = wantsIpv6;
    if (wantsIpv6) {
        descriptor_ = ::socket(AF_INET6, SOCK_DGRAM, 0);
    }
    isIpv6_ = descriptor_ >= 0;
    if (isIpv6_) {
        // Where the system cannot, sending to an IPv4 address fails and says so.
        const int no = 0;
        setsockopt(descriptor_, IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof no);
    } else {
        descriptor_ = ::socket(AF_INET, SOCK_DGRAM, 0);
    }
    if (descriptor_ < 0 || fcntl(descriptor_, F_SETFL, O_NONBLOCK) != 0 || fcntl(descriptor_, F_SETFD, FD_CLOEXEC) != 0) {
        return fail();
    }
    return Result::Done;
}

DatagramSocket::Result DatagramSocket::sendTo(const SocketAddress &address, const char *datagram, std::size_t length) {
    const sockaddr_in6 six = asIpv6(address);
    const ssize_t count =
        isIpv6_ ? ::sendto(descriptor_, datagram, length, 0, reinterpret_cast<const sockaddr *>(&six), sizeof six)
                : ::sendto(descriptor_, datagram, length, 0, reinterpret_cast<const sockaddr *>(&address.bytes), address.length);
    return count >= 0 ? Result::Done : fail();
}

DatagramSocket::Result DatagramSocket::connect(const SocketAddress &address) {
    return ::connect(descriptor_, reinterpret_cast<const sockaddr *>(&address.bytes), address.length) == 0 ? Result::Done
                                                                                                           : fail();
}

DatagramSocket::Result DatagramSocket::send(const char *datagram, std::size_t length) {
    return ::send(descriptor_, datagram, length, 0) >= 0 ? Result::Done : fail();
}

DatagramSocket::Result DatagramSocket::receive(char *datagram, std::size_t capacity, std::size_t &length,
                                               SocketAddress *source) {
    if (source != nullptr) {
        source->length = sizeof source->bytes;
    }
    const ssize_t count = source == nullptr ? ::recv(descriptor_, datagram, capacity, 0)
                                            : ::recvfrom(descriptor_, datagram, capacity, 0,
                                                         reinterpret_cast<sockaddr *>(&source->bytes), &source->length);
    if (count >= 0) {
        length = static_cast<std::size_t>(count);
        return Result::Done;
    }
    return fail();
}

void DatagramSocket::close() {
    if (descriptor_ >= 0) {
        ::close(descriptor_);
        descriptor_ = -1;
    }
}

DatagramSocket::Result DatagramSocket::fail() {
    error_ = errno;
    if (error_ == EAGAIN || error_ == EWOULDBLOCK || error_ == ENOBUFS || error_ == EINTR) {
        return Result::Again;
    }
    return error_ == ECONNREFUSED ? Result::Unreachable : Result::Failed;
}

}  // namespace stowage
