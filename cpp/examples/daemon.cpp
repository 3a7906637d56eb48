// Registers a directory's file system as a chunk, and keeps it alive until it is told to end. It stores the chunk's id in
// the directory, reports a disk that is gone, and probes the network.

#include <stowage/chunk_client.hpp>
#include <stowage/path_watch.hpp>
#include <stowage/secrets_file.hpp>

#include <poll.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <map>
#include <stdexcept>
#include <string>

namespace {

volatile std::sig_atomic_t isAskedToEnd = 0;

const char *const kUsage =
    "usage: daemon --server HOST:PORT --dir DIRECTORY --ip ADDRESS [--port PORT] [--secrets FILE]\n"
    "              [--node NAME] [--zone ZONE] [--rack RACK]\n"
    "  --server   where the server takes datagrams, as in 10.0.0.1:5708; of a cluster all members, with commas\n"
    "             between them\n"
    "  --dir      on a file system of the chunk's own\n"
    "  --ip       data address of this node, by which it is known\n";

std::map<std::string, std::string> parse(int count, char **arguments) {
    std::map<std::string, std::string> options{{"--port", "10201"}, {"--node", "node"},  {"--zone", "z1"},
                                               {"--rack", "r1"},    {"--secrets", ""},   {"--server", ""},
                                               {"--dir", ""},       {"--ip", ""}};
    for (int i = 1; i < count; i += 2) {
        const auto option = options.find(arguments[i]);
        if (option == options.end() || i + 1 == count) {
            throw std::invalid_argument(std::string("what is '") + arguments[i] + "'?\n" + kUsage);
        }
        option->second = arguments[i + 1];
    }
    if (options["--server"].empty() || options["--dir"].empty() || options["--ip"].empty()) {
        throw std::invalid_argument(kUsage);
    }
    return options;
}

/// The size stays the same while others write, so that a keepalive seldom has anything new to tell.
void measure(const std::string &directory, stowage::Measurement &measurement) {
    static stowage::TierSpace space;
    struct statvfs status {};
    if (statvfs(directory.c_str(), &status) == 0) {
        const auto keptForRoot = status.f_bfree - status.f_bavail;
        space.totalBytes = std::uint64_t{status.f_frsize} * (status.f_blocks - keptForRoot);
    } else {
        measurement.warning = true;
    }
    measurement.capacity = space;
}

/// The identity file disappears with the disk, also if an empty mount point remains.
bool isGone(const std::string &directory) {
    static bool wasThere = false;
    const bool isThere = access((directory + "/" + stowage::ChunkIdentity::kFile).c_str(), F_OK) == 0;
    wasThere |= isThere;
    return wasThere && !isThere && (errno == ENOENT || errno == ENOTDIR || errno == EIO);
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

int run(std::map<std::string, std::string> options) {
    stowage::ChunkClient::Context context;
    context.server = options["--server"];
    if (!options["--secrets"].empty()) {
        context.secret = stowage::readChunkSecret(options["--secrets"]);
    }
    context.registration.nodeName = options["--node"];
    context.registration.ip = options["--ip"];
    context.registration.zone = options["--zone"];
    context.registration.rack = options["--rack"];
    context.registration.port = static_cast<std::uint16_t>(std::stoi(options["--port"]));
    context.directory = options["--dir"];

    std::optional<stowage::ChunkClient> client;
    std::optional<stowage::PathWatch> paths = watchPaths(context.registration);
    if (paths) {
        context.onPeers = [&](const std::vector<stowage::PeerAddress> &peers) { paths->onPeers(peers); };
        context.onTopology = [&](std::int64_t, std::int64_t) { paths->findNow(); };
    }
    context.measure = [&](stowage::Measurement &measurement) {
        if (isGone(context.directory)) {
            std::cerr << "the disk is gone" << std::endl;
            client->diskGone(context.directory + " has lost its identity file");
        }
        measure(context.directory, measurement);
        if (paths) {
            paths->report(measurement);
        }
    };

    std::string health;
    context.onRegistered = [](std::uint32_t chunk, std::uint32_t node) {
        std::cout << "registered as chunk " << chunk << " of node " << node << std::endl;
    };
    context.onAck = [&](const stowage::Ack &ack) {
        if (health != stowage::Health::c_str(ack.health)) {
            health = stowage::Health::c_str(ack.health);
            std::cout << "the server calls it " << health << std::endl;
        }
    };
    context.onRefused = [](const stowage::Refusal &refusal) { std::cerr << "refused: " << refusal.text << std::endl; };
    context.onStopped = [](const stowage::Refusal &refusal) { std::cerr << "stopped: " << refusal.text << std::endl; };
    context.onTrouble = [&](const std::string &text) {
        health.clear();
        std::cerr << text << std::endl;
    };

    client.emplace(context);
    while (isAskedToEnd == 0 && client->state() != stowage::ChunkState::Stopped) {
        if (paths && paths->isToFind()) {
            client->findPeers();
        }
        if (client->poll() + (paths ? paths->poll() : 0) == 0) {
            pollfd arrived[] = {{client->descriptor(), POLLIN, 0}, {paths ? paths->descriptor() : -1, POLLIN, 0}};
            poll(arrived, 2, 100);
        }
    }
    return client->state() == stowage::ChunkState::Stopped ? EXIT_FAILURE : EXIT_SUCCESS;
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
