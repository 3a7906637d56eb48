#include "check.hpp"

#include <stowage/path_watch.hpp>

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>

#include <stdexcept>

using namespace std::chrono_literals;
using stowage::PathWatch;

namespace {

std::uint16_t portOf(const PathWatch &watch) {
    sockaddr_in address{};
    socklen_t length = sizeof address;
    getsockname(watch.descriptor(), reinterpret_cast<sockaddr *>(&address), &length);
    return ntohs(address.sin_port);
}

void awaitPacket(const PathWatch &watch) {
    pollfd ready{watch.descriptor(), POLLIN, 0};
    EXPECT_EQ(poll(&ready, 1, 60'000), 1);
}

/// One node probes another over loopback, at times that the test chooses.
struct TwoNodes {
    TwoNodes() { prober.onPeers({{9, "127.0.0.1", portOf(peer)}}); }

    /// Each character is a probe: `.` is answered after 3 ms, and `x` is lost.
    void probe(const std::string &fates) {
        for (const char fate : fates) {
            prober.poll(now);
            awaitPacket(peer);
            if (fate == 'x') {
                char lost = 0;
                recv(peer.descriptor(), &lost, 1, 0);
            } else {
                peer.poll(now);
                awaitPacket(prober);
                prober.poll(now + 3ms);
            }
            now += 500ms;
        }
    }

    [[nodiscard]] std::vector<stowage::Peer> reported() const {
        stowage::Measurement measurement;
        prober.report(measurement);
        return measurement.peers;
    }

    PathWatch prober{"127.0.0.1", 0};
    PathWatch peer{"127.0.0.1", 0};
    PathWatch::Time now{1h};
};

}  // namespace

TEST(PathWatch, ReportsAPathOnlyWhileItLosesProbes) {
    TwoNodes nodes;
    nodes.probe("x...x...x...x...");
    EXPECT_TRUE(nodes.reported().empty());

    nodes.prober.onPeers({{9, "127.0.0.1", portOf(nodes.peer)}});
    nodes.probe("x...x...");
    EXPECT_EQ(nodes.reported().size(), 1U);
    EXPECT_EQ(nodes.reported().at(0).chunk, 9U);
    EXPECT_EQ(nodes.reported().at(0).lossPerMille, 250);
    EXPECT_EQ(nodes.reported().at(0).roundTripMicros, 3'000U);

    nodes.probe(std::string(40, '.'));
    EXPECT_TRUE(nodes.reported().empty());
}

TEST(PathWatch, ReportsAnUnreachablePeerButNotOneThatHasRestarted) {
    TwoNodes nodes;
    nodes.probe(std::string(25, 'x'));
    EXPECT_EQ(nodes.reported().at(0).lossPerMille, 1'000);
    EXPECT_EQ(nodes.reported().at(0).roundTripMicros, stowage::Peer::kUnreachable);

    nodes.probe(std::string(21, '.'));
    EXPECT_TRUE(nodes.reported().empty());
}

TEST(PathWatch, RefusesAnAddressThatItCannotListenOn) {
    const PathWatch first("127.0.0.1", 0);
    EXPECT_THROW(PathWatch("127.0.0.1", portOf(first)), std::runtime_error);
    EXPECT_THROW(PathWatch("node-1", 0), std::invalid_argument);
}
