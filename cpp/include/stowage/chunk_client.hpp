#pragma once

#include <stowage/chunk_identity.hpp>
#include <stowage_codecs/AdminState.h>
#include <stowage_codecs/Health.h>
#include <stowage_codecs/Isolation.h>
#include <stowage_codecs/Reason.h>
#include <stowage_codecs/ResultCode.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace stowage {

using codecs::AdminState;
using codecs::Health;
using codecs::Isolation;
using codecs::Reason;
using codecs::ResultCode;

class ChunkConnector;

/// What a chunk and its node are registered with. Names have at most 64 bytes.
struct Registration {
    std::string nodeName;                ///< For people.
    std::string ip;                      ///< Data IP of the node, and what it is known by.
    std::string zone;                    ///< Where the node stands; empty: not known.
    std::string rack;                    ///< Its rack within the zone; empty: not known.
    std::string brick;                   ///< Chassis in the rack; empty: none.
    std::uint16_t port = 0;              ///< What the chunk is known by on its node.
    std::string pool;                    ///< Storage pool; empty: the default one.
    std::uint64_t rawCapacityBytes = 0;  ///< For the licence; 0: not known yet.
    std::uint64_t capabilities = 0;      ///< Bits of what the software can do.
};

/// Space of a tier.
struct TierSpace {
    std::uint64_t totalBytes = 0;
    std::uint64_t failedBytes = 0;               ///< Part of the total that is broken.
    std::uint64_t thinUsedNormalBytes = 0;       ///< Measured of NORMAL thin segments, whole thin blocks.
    std::uint64_t thinUsedPrioritizedBytes = 0;  ///< Measured of PRIORITIZED thin segments, whole thin blocks.
};

/// Another chunk whose reachability was measured.
struct Peer {
    static constexpr std::uint32_t kUnreachable = 0xFFFFFFFE;

    std::uint32_t chunk = 0;
    std::uint32_t roundTripMicros = 0;  ///< Median, or kUnreachable.
    std::uint16_t lossPerMille = 0;
};

/// A node to probe.
struct PeerAddress {
    std::uint32_t chunk = 0;  ///< Represents that node; name it in Peer::chunk.
    std::string ip;
    std::uint16_t port = 0;   ///< UDP.
    bool complained = false;  ///< This node has recently reported the path to it as degraded.
    bool complains = false;   ///< It has recently reported the path to this node as degraded.
};

/// The disk of a chunk and the link of its node, from which the server makes its health score. Leave what is not known.
struct DiskHealth {
    /// Bits of `warnings`, as in NVMe's critical warning. With any but kTemperature, the chunk's data is moved away.
    static constexpr std::uint8_t kSpareLow = 1, kTemperature = 2, kUnreliable = 4, kReadOnly = 8, kBackupFailed = 16;
    /// Another bit of `warnings`: reads or writes have failed lately. It counts until keepalives have a latency again, and not this bit.
    static constexpr std::uint8_t kIoErrors = 128;
    /// The bits of NVMe's critical warning that belong in `extendedWarnings`, because they mean something else in `warnings`.
    static constexpr std::uint8_t kExtended = 0xC0;

    std::string name;                 ///< As in "nvme3n1"; the first 16 bytes are sent.
    std::uint32_t model = 0;          ///< Shared by disks whose latencies may be compared.
    std::uint32_t latencyMicros = 0;  ///< Median of small reads past the page cache.
    std::uint8_t warnings = 0;
    std::uint8_t sparePercent = 100;
    std::uint8_t wearPercent = 0;
    std::uint32_t mediaErrors = 0;
    std::uint16_t kelvin = 0;
    std::uint32_t linkMegabits = 0;
    std::uint32_t linkBestMegabits = 0;  ///< The most that the link has had.
    std::uint8_t extendedWarnings = 0;   ///< See kExtended. From feature level 5 on, the data is moved away.
};

/// What a chunk measured of itself. It also keeps the fence that was the newest when the measurement began: the server must
/// not think that the figures hold what became live afterwards.
struct Measurement {
    /// Peers beyond these are not sent, so that a keepalive fits an MTU of 1,280. The server keeps 16.
    static constexpr std::size_t kMaxPeers = 80;

    std::optional<TierSpace> capacity;     ///< Large and slow media; not set: not offered.
    std::optional<TierSpace> performance;  ///< Small and fast media; not set: not offered.
    std::uint32_t readIops = 0;
    std::uint32_t writeIops = 0;
    std::uint64_t readBytesPerSecond = 0;
    std::uint64_t writeBytesPerSecond = 0;
    bool loadMeasured = false;  ///< The four figures above are measured: if all are zero, the chunk is idle.
    std::uint16_t runningRecovers = 0;
    std::uint16_t runningMigrates = 0;
    std::uint16_t runningSinks = 0;
    std::uint16_t runningElevates = 0;
    bool warning = false;  ///< The chunk knows an error of itself: health WARNING.
    std::vector<Peer> peers;  ///< Degraded paths. They count only after ChunkClient::findPeers().
    DiskHealth disk;

private:
    friend class ChunkProtocol;
    std::int64_t fence_ = -1;
    std::uint32_t fenceEpoch_ = 0;
};

/// The file system that holds a chunk's segments. The server counts its space once, however many chunks offer it.
struct FileSystem {
    std::int64_t id = 0;          ///< Shared by the chunks on it, and by no others; 0: the chunk shares no space.
    std::uint64_t sizeBytes = 0;  ///< A chunk that offers more is taken to have its segments elsewhere.
    bool inMemory = false;        ///< A reboot erases it, and this is no trial.
};

/// A keepalive was acknowledged.
struct Ack {
    std::int64_t fence;            ///< Position in the server's log.
    Health::Value health;          ///< As the server sees the chunk.
    AdminState::Value adminState;  ///< What the operator wants of it.
    Isolation::Value isolation;    ///< Why it gets nothing new though it is alive.
};

/// The server said no.
struct Refusal {
    ResultCode::Value result;
    Reason::Value reason;
    std::int64_t expected;  ///< Figure of the reason.
    std::int64_t found;     ///< Figure of the reason.
    std::string text;       ///< One line for people.
};

enum class ChunkState {
    Disconnected,   ///< No session; the next one is tried by itself.
    RegisterNode,   ///< The node is to be registered.
    AwaitNode,      ///< The answer to that is awaited.
    RegisterChunk,  ///< The chunk is to be registered.
    AwaitChunk,     ///< The answer to that is awaited.
    Reopen,         ///< Registered: the next session speaks for the chunk's id.
    Alive,          ///< Keepalives flow.
    Stopped,        ///< Refused for good, or closed: nothing is sent any more.
};

/// The client of a storage daemon: registers its node and itself at a server or cluster, keeps alive with measured space, and
/// reconnects. Drive it by calling poll() some times a second. It waits for nothing: host names are looked up on a short-lived
/// thread, which all clients of a process share. With addresses there is no thread. Not thread-safe.
class ChunkClient {
public:
    using Nanoseconds = std::chrono::nanoseconds;

    /// Everything that a client needs. Functions that are not set are not called; none may poll or destroy the
    /// client.
    struct Context {
        /// Where it takes datagrams: "host:5708" or "[fd00::1]:5708"; of a cluster all members, with commas between them:
        /// "host0:5715,host1:5715,host2:5715". With a `connector`, the TLS listeners instead.
        std::string server;
        std::vector<std::uint8_t> secret;  ///< Of chunks, see readChunkSecret(); empty: the server has none.
        Registration registration;
        std::uint32_t chunk = 0;       ///< Id of the chunk where it is known; 0: registers.
        std::int64_t incarnation = 0;  ///< Raised at each start of the daemon; 0: the wall clock's milliseconds.

        Nanoseconds keepAliveInterval = std::chrono::seconds(2);
        Nanoseconds requestTimeout = std::chrono::seconds(5);        ///< After it, what was not answered is sent again.
        Nanoseconds retryDelay = std::chrono::seconds(1);            ///< Before a refused registration is tried again.
        Nanoseconds connectTimeout = std::chrono::seconds(10);       ///< For each step; then onTrouble hears which failed.
        Nanoseconds reconnectDelay = std::chrono::milliseconds(50);  ///< Before the next session; doubles each time.
        Nanoseconds maxReconnectDelay = std::chrono::seconds(5);

        /// Measures just before each keepalive, so be quick. Not set: see startMeasurement().
        std::function<void(Measurement &)> measure;
        std::function<void(std::uint32_t chunk, std::uint32_t node)> onRegistered;
        std::function<void(const Ack &)> onAck;
        /// A registration or keepalive was refused. It is tried again by itself.
        std::function<void(const Refusal &)> onRefused;
        /// Refused for good: a newer incarnation is known, another cluster, a wrong secret, or the chunk was removed.
        std::function<void(const Refusal &)> onStopped;
        /// The capacity that the licence does not cover was left out.
        std::function<void(std::int64_t licensedBytes, std::int64_t wantedBytes)> onUnlicensed;
        std::function<void(std::uint64_t enabled)> onCapabilities;
        std::function<void(std::int64_t topologyVersion, std::int64_t nodeMapVersion)> onTopology;
        /// One line for people: a session was lost or could not be opened. It is tried again by itself.
        std::function<void(const std::string &text)> onTrouble;

        /// An existing directory on the chunk's disk. The client stores its ChunkIdentity there, and sends it at the next start in
        /// place of `chunk`. The chunk then keeps its id at a new address, and neither a replacement disk nor another cluster's is
        /// mistaken for it. The poll that writes the file waits for the disk. Empty: nothing is stored.
        std::string directory;
        /// In place of `directory`, for a daemon that stores the identity itself.
        std::optional<ChunkIdentity> identity;
        /// The answer to findPeers().
        std::function<void(const std::vector<PeerAddress> &)> onPeers;

        /// Connects over TLS; see makeTlsConnector() in tls.hpp. Give all chunks of a node the same one, so that they share a
        /// connection. Its certificate or secrets file replaces `secret`. Not set: the client uses datagrams.
        std::shared_ptr<ChunkConnector> connector = nullptr;

        /// Whether a disk without an identity is empty. An empty disk becomes a new chunk, and a chunk with segments at its address
        /// is LOST at once. Without a `directory`, setting it also states that the daemon stores the `identity` itself.
        /// By default, a `directory` that holds no data is only possibly empty, because its mount may have failed, or its segments
        /// may be elsewhere. It is refused while it may be the disk of the chunk at its address.
        std::optional<bool> emptyDisk = std::nullopt;

        /// Declares that the daemon deliberately does not store its chunk's id, so that an empty replacement disk passes for the
        /// old one. Otherwise a new daemon needs `directory`, `identity` or `emptyDisk`.
        bool withoutStoredId = false;

        /// By default, that of `directory`. Set it if the segments are elsewhere: to FileSystem{} for a raw device.
        std::optional<FileSystem> fileSystem = std::nullopt;
        /// Declares a trial, whose data may be lost, as STOWAGE_TRIAL_ENABLED=true in the environment also does. Only then may a new
        /// chunk's `directory` be on tmpfs.
        bool trial = false;
    };

    /// Throws std::invalid_argument where the context cannot be right, std::runtime_error where the directory or its identity
    /// cannot be read or a new chunk would be on tmpfs, and never for the network.
    explicit ChunkClient(Context context);
    ~ChunkClient();
    ChunkClient(ChunkClient &&) noexcept;
    ChunkClient &operator=(ChunkClient &&) noexcept;

    /// One step: session, registration, keepalives. Returns how much was done; 0 for nothing.
    int poll();

    /// The same at a time that the caller has read already, or made up; it never goes back.
    int poll(std::chrono::steady_clock::time_point now);

    /// For a measurement that takes its time: begins it under the newest fence. Until it is complete, keepalives repeat the
    /// last one; before the first one there are none.
    [[nodiscard]] Measurement startMeasurement() const;

    /// Keepalives carry it from now on.
    void completeMeasurement(Measurement measurement);

    /// Requests the nodes that this node should probe; see onPeers. From then on Measurement::peers counts, and other nodes probe
    /// this one. They isolate it unless it answers, so use a PathWatch. Call it again from time to time.
    void findPeers();

    /// Reports that the disk is gone, in place of registrations and keepalives. The chunk at this address becomes LOST at once. The
    /// text is for operators, and its first 128 bytes are sent. A disk that comes back needs a new client. If the disk is missing
    /// at startup, call this on a client without a directory before its first poll.
    void diskGone(const std::string &text);

    /// Runs a request on this thread, but only on the chunk's own disk. Pass every read, write, listing and deletion through it,
    /// and reply only after it has returned. It calls checkDisk() before the request, and again afterwards, in case the disk was
    /// unmounted meanwhile. Thread-safe.
    void withOwnDisk(const std::function<void()> &request) const;

    /// Reads the identity file, and throws WrongDiskError unless it names this chunk and its cluster. Throws another
    /// std::runtime_error if the file is unreadable or damaged, or a new chunk has not stored it yet. Throws std::logic_error if the
    /// context has no directory. Thread-safe.
    void checkDisk() const;

    /// Whether the report of diskGone() has been sent.
    [[nodiscard]] bool isDiskGoneTold() const;

    /// The cluster's UUID; all zeros while it is not known.
    [[nodiscard]] std::string clusterId() const;

    [[nodiscard]] ChunkState state() const;

    /// The chunk's id; 0 before it is registered.
    [[nodiscard]] std::uint32_t chunk() const;

    /// Of the socket, to wait until something arrives; -1: none is open. Another one after each reconnect.
    /// During a failover, it may be an epoll descriptor that becomes readable when the next leader announces itself.
    [[nodiscard]] int descriptor() const;

    /// The events to wait for on the descriptor: POLLIN, and over TLS also POLLOUT while output is pending. Chunks that share a
    /// connection have the same descriptor: poll them all, and wait only if all returned 0.
    [[nodiscard]] short events() const;

    /// Ends the session. The destructor does the same.
    void close();

private:
    std::unique_ptr<class ChunkDriver> driver_;
};

}  // namespace stowage
