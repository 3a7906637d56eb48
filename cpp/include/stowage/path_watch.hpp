#ifndef STOWAGE_PATH_WATCH_HPP
#define STOWAGE_PATH_WATCH_HPP

#include <stowage/chunk_client.hpp>

namespace stowage {

/// Measures the network paths to other nodes with UDP echoes, and answers their probes, in the same format as the agent. Use one
/// for each node, with one of its chunks:
///
///     context.onPeers = [&](const auto &peers) { watch.onPeers(peers); };
///     context.onTopology = [&](std::int64_t, std::int64_t) { watch.findNow(); };
///     context.measure = [&](Measurement &measurement) { watch.report(measurement); ... };
///     while (running) {
///         if (watch.isToFind()) client.findPeers();
///         client.poll();
///         watch.poll();
///     }
///
/// It never blocks. Round trips include the time between polls, so also wait on descriptor(). Not thread-safe.
class PathWatch {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// Listens on the node's data IP, at the UDP port with the number of the chunk's port. Throws std::invalid_argument for a
    /// malformed address, and std::runtime_error if it is in use or does not belong to this machine.
    PathWatch(const std::string &ip, std::uint16_t port);
    PathWatch(PathWatch &&) noexcept;
    PathWatch &operator=(PathWatch &&) noexcept;
    ~PathWatch();

    /// Whether it is time to call ChunkClient::findPeers(): at once, three times after 15 s, and then every 5 minutes.
    bool isToFind(Time now = std::chrono::steady_clock::now());

    /// Makes the next isToFind() true.
    void findNow();

    /// Sets the nodes to probe. Those that were probed before keep their measurements.
    void onPeers(const std::vector<PeerAddress> &peers);

    /// Answers probes, reads answers, and probes each peer twice a second. Returns the number of packets.
    int poll(Time now = std::chrono::steady_clock::now());

    /// Adds the peers that lost at least 5 % of their last 20 to 40 probes. The server decides how much loss counts.
    void report(Measurement &measurement) const;

    [[nodiscard]] int descriptor() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

}  // namespace stowage

#endif
