// Registers the file system of each directory as a chunk, and keeps the chunks alive until it is told to end. It stores each
// chunk's id in its directory, reports a disk that is gone, and probes the network. Over TLS, the chunks share one connection.

#include <stowage/chunk_client.hpp>
#include <stowage/path_watch.hpp>
#include <stowage/secrets_file.hpp>
#include <stowage/tls.hpp>

#include <poll.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <list>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace {

volatile std::sig_atomic_t isAskedToEnd = 0;

const char *const kUsage =
    "usage: daemon --server HOST:PORT --dir DIRECTORY --ip ADDRESS [--port PORT] [--secrets FILE]\n"
    "              [--node NAME] [--zone ZONE] [--rack RACK] [--extra-dir DIRECTORY]...\n"
    "              [--tls-dir DIRECTORY | --tls-ca FILE]\n"
    "  --server     the datagram listener, as in 10.0.0.1:5708, or with TLS the TLS listener; for a cluster all\n"
    "               members, separated by commas. Default with --tls-dir: the servers in its stowage.conf\n"
    "  --dir        on a file system of the chunk's own\n"
    "  --extra-dir  the same for another chunk, which gets the next port; may be repeated\n"
    "  --ip         data address of this node, by which it is known\n"
    "  --tls-dir    connect over TLS, with this directory from 'stowage client issue'\n"
    "  --tls-ca     connect over TLS with --secrets, and trust this CA\n";

struct Options {
    std::map<std::string, std::string> values{{"--port", "10201"}, {"--node", "node"}, {"--zone", "z1"}, {"--rack", "r1"},
                                              {"--secrets", ""},   {"--server", ""},   {"--dir", ""},    {"--ip", ""},
                                              {"--tls-dir", ""},   {"--tls-ca", ""},   {"--extra-dir", ""}};
    std::vector<std::string> directories;

    const std::string &operator[](const std::string &name) const { return values.at(name); }
};

/// Two chunks in one directory would overwrite each other's identity.
void requireDistinct(const std::vector<std::string> &directories) {
    std::set<std::pair<dev_t, ino_t>> seen;
    for (const std::string &directory : directories) {
        struct stat status {};
        if (stat(directory.c_str(), &status) == 0 && !seen.emplace(status.st_dev, status.st_ino).second) {
            throw std::invalid_argument("the directory " + directory + " is given twice");
        }
    }
}

Options parse(int count, char **arguments) {
    Options options;
    for (int i = 1; i < count; i += 2) {
        const auto option = options.values.find(arguments[i]);
        if (option == options.values.end() || i + 1 == count) {
            throw std::invalid_argument(std::string("what is '") + arguments[i] + "'?\n" + kUsage);
        }
        option->second = arguments[i + 1];
        // An unset shell variable must not turn TLS off.
        if (option->second.empty() && (option->first == "--extra-dir" || option->first.rfind("--tls-", 0) == 0)) {
            throw std::invalid_argument(option->first + " needs a value");
        }
        if (option->first == "--extra-dir") {
            options.directories.push_back(option->second);
        }
    }
    if ((options["--server"].empty() && options["--tls-dir"].empty()) || options["--dir"].empty() || options["--ip"].empty()) {
        throw std::invalid_argument(kUsage);
    }
    if (!options["--tls-dir"].empty() && !(options["--tls-ca"].empty() && options["--secrets"].empty())) {
        throw std::invalid_argument("--tls-dir holds all credentials; leave out --tls-ca and --secrets");
    }
    options.directories.insert(options.directories.begin(), options["--dir"]);
    requireDistinct(options.directories);
    return options;
}

#ifdef DAEMON_WITH_TLS
void useTls(const Options &options, stowage::ChunkClient::Context &context) {
    if (options["--tls-dir"].empty()) {
        context.connector = stowage::makeTlsConnector({options["--tls-ca"], "", "", options["--secrets"]});
        return;
    }
    const stowage::ClientDirectory issued = stowage::ClientDirectory::read(options["--tls-dir"]);
    context.connector = stowage::makeTlsConnector(issued.files);
    if (context.server.empty()) {
        context.server = issued.server;
    }
    if (context.server.empty()) {
        throw std::invalid_argument("no line client.connect = \"tls:...\" was found in " + options["--tls-dir"] +
                                    "/stowage.conf; add --server");
    }
}
#else
void useTls(const Options &, stowage::ChunkClient::Context &) {
    throw std::invalid_argument("this daemon was built without TLS; install the OpenSSL headers and build it again with CMake");
}
#endif

/// What all chunks of the node have in common, and the port of the first.
stowage::ChunkClient::Context nodeContext(const Options &options) {
    stowage::ChunkClient::Context context;
    context.server = options["--server"];
    if (!options["--tls-dir"].empty() || !options["--tls-ca"].empty()) {
        useTls(options, context);
    } else if (!options["--secrets"].empty()) {
        context.secret = stowage::readChunkSecret(options["--secrets"]);
    }
    context.registration.nodeName = options["--node"];
    context.registration.ip = options["--ip"];
    context.registration.zone = options["--zone"];
    context.registration.rack = options["--rack"];
    context.registration.port = static_cast<std::uint16_t>(std::stoi(options["--port"]));
    return context;
}

/// A daemon that cannot answer probes must not ask for peers.
std::optional<stowage::PathWatch> watchPaths(const stowage::Registration &registration) {
    try {
        return stowage::PathWatch(registration.ip, registration.port);
    } catch (const std::runtime_error &failure) {
        std::cerr << "network probing is disabled: " << failure.what() << std::endl;
        return std::nullopt;
    }
}

/// One directory and its chunk.
class Disk {
public:
    /// Each line of its output begins with the prefix.
    Disk(stowage::ChunkClient::Context context, std::string prefix)
        : directory_(context.directory),
          prefix_(std::move(prefix)),
          paths_(watchPaths(context.registration)),
          client_(withCallbacks(std::move(context))) {}
    Disk(const Disk &) = delete;

    [[nodiscard]] bool isStopped() const { return client_.state() == stowage::ChunkState::Stopped; }
    [[nodiscard]] bool canProbe() const { return paths_ && !isGone_; }

    void findPeersIfDue() {
        if (paths_->isToFind()) {
            client_.findPeers();
        }
    }

    int poll() { return client_.poll() + (paths_ ? paths_->poll() : 0); }

    void addDescriptors(std::vector<pollfd> &descriptors) const {
        descriptors.push_back({client_.descriptor(), client_.events(), 0});
        descriptors.push_back({paths_ ? paths_->descriptor() : -1, POLLIN, 0});
    }

private:
    stowage::ChunkClient::Context withCallbacks(stowage::ChunkClient::Context context) {
        if (paths_) {
            context.onPeers = [this](const std::vector<stowage::PeerAddress> &peers) { paths_->onPeers(peers); };
            context.onTopology = [this](std::int64_t, std::int64_t) { paths_->findNow(); };
        }
        context.measure = [this](stowage::Measurement &measurement) {
            checkPresence();
            measure(measurement);
            if (paths_) {
                paths_->report(measurement);
            }
        };
        context.onRegistered = [this](std::uint32_t chunk, std::uint32_t node) {
            std::cout << prefix_ << "registered as chunk " << chunk << " of node " << node << std::endl;
        };
        context.onAck = [this](const stowage::Ack &ack) {
            if (health_ != stowage::Health::c_str(ack.health)) {
                health_ = stowage::Health::c_str(ack.health);
                std::cout << prefix_ << "the server calls it " << health_ << std::endl;
            }
        };
        context.onRefused = [this](const stowage::Refusal &refusal) { warn("refused: " + refusal.text); };
        context.onStopped = [this](const stowage::Refusal &refusal) { warn("stopped: " + refusal.text); };
        context.onTrouble = [this](const std::string &text) {
            health_.clear();
            warn(text);
        };
        return context;
    }

    /// The size stays the same while others write, so that a keepalive seldom has anything new to tell.
    void measure(stowage::Measurement &measurement) {
        struct statvfs status {};
        if (statvfs(directory_.c_str(), &status) == 0) {
            const auto keptForRoot = status.f_bfree - status.f_bavail;
            space_.totalBytes = std::uint64_t{status.f_frsize} * (status.f_blocks - keptForRoot);
        } else {
            measurement.warning = true;
        }
        measurement.capacity = space_;
    }

    /// Reports a disk that has left or was swapped. A daemon that serves data also passes each request through withOwnDisk().
    void checkPresence() {
        try {
            client_.checkDisk();
        } catch (const stowage::WrongDiskError &wrong) {
            reportGone(wrong.what());
        } catch (const std::system_error &failure) {
            if (failure.code() == std::errc::io_error) {
                reportGone(failure.what());
            }
        } catch (const std::runtime_error &) {
            // An identity file that is damaged or not stored yet does not show that the disk has left.
        }
    }

    void reportGone(const std::string &reason) {
        if (isGone_) {
            return;
        }
        isGone_ = true;
        warn("the disk is gone");
        client_.diskGone(reason);
        if (paths_) {
            paths_->onPeers({});
        }
    }

    void warn(const std::string &text) const { std::cerr << prefix_ + text + "\n"; }

    const std::string directory_;
    const std::string prefix_;
    std::string health_;
    stowage::TierSpace space_;
    bool isGone_ = false;
    std::optional<stowage::PathWatch> paths_;
    stowage::ChunkClient client_;
};

int run(const Options &options) {
    // The copies of this context have the same connector, so the chunks share a TLS connection.
    stowage::ChunkClient::Context context = nodeContext(options);
    std::list<Disk> disks;
    for (const std::string &directory : options.directories) {
        context.directory = directory;
        disks.emplace_back(context, options.directories.size() > 1 ? directory + ": " : "");
        context.registration.port++;
    }

    std::vector<pollfd> descriptors;
    while (isAskedToEnd == 0 && !disks.empty()) {
        // Every chunk answers probes, and one probes the other nodes.
        const auto prober = std::find_if(disks.begin(), disks.end(), [](const Disk &disk) { return disk.canProbe(); });
        if (prober != disks.end()) {
            prober->findPeersIfDue();
        }
        int work = 0;
        descriptors.clear();
        for (Disk &disk : disks) {
            work += disk.poll();
            disk.addDescriptors(descriptors);
        }
        // A chunk that was removed must not take the others down.
        disks.remove_if([](const Disk &disk) { return disk.isStopped(); });
        if (work == 0) {
            poll(descriptors.data(), descriptors.size(), 100);
        }
    }
    return disks.empty() ? EXIT_FAILURE : EXIT_SUCCESS;
}

}  // namespace

int main(int count, char **arguments) {
    std::signal(SIGINT, [](int) { isAskedToEnd = 1; });
    std::signal(SIGTERM, [](int) { isAskedToEnd = 1; });
    try {
        return run(parse(count, arguments));
    } catch (const std::exception &failure) {
        std::cerr << failure.what() << std::endl;
        return EXIT_FAILURE;
    }
}
