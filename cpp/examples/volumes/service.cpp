#include "service.hpp"

#include <poll.h>
#include <unistd.h>

#include <iostream>

namespace volumes {

using Context = stowage::ExtentManagerClient::Context;

Service::Service(const Context &context, const Path &tableFile, const Path &disksDirectory)
    : table_(tableFile), disks_(disksDirectory, context.id), client_(withCallbacks(context)) {
    for (const auto &[id, extent] : table_.extents) {
        for (const stowage::Segment &segment : extent.segments) {
            client_.preload(segment);
        }
    }
    client_.proveTable(table_.identity, [this](const stowage::TableIdentity &identity) { return saveIdentity(identity); });

    stowage::DiskChecks checks;
    checks.usesFencing = true;
    checks.interval = std::chrono::seconds(10);  // These disks are small.
    checks.start = [this](const stowage::ChunkInfo &chunk, std::int64_t epoch) {
        for (const std::uint64_t id : comparison_.check(chunk.status.chunk, epoch)) {
            repairs_.update(id);
        }
    };
    client_.checkDisks(checks);
}

Context Service::withCallbacks(Context context) {
    context.onTrouble = [](const std::string &text) { std::cout << text << '\n'; };
    context.onNotTaken = [](const auto &refusal) { std::cout << "not accepted yet: " << refusal.text << '\n'; };
    context.onStopped = [](const auto &refusal) { std::cout << "stopped: " << refusal.text << '\n'; };
    context.onReported = [](std::int64_t version, std::size_t) { std::cout << "reported as " << version << '\n'; };
    context.onReportFailed = [](const auto &refusal) { std::cout << "report not accepted: " << refusal.text << '\n'; };

    context.onReserved = [this](std::int64_t, const auto &grants) { return commands_.onReserved(grants.front()); };
    context.onRefused = [this](std::int64_t, const auto &refusal) { commands_.onRefused(refusal); };
    context.onUnknown = [this](std::int64_t) { commands_.retry(); };

    context.extentsOn = [this](std::uint32_t chunk) { return table_.extentsOn(chunk); };
    context.movable = [this](std::uint64_t id, std::uint32_t chunk) { return repairs_.movable({id, chunk}); };
    context.localBytes = [this](std::uint32_t chunk, stowage::SpaceClass) { return repairs_.localBytes(chunk); };
    context.onReposition = [this](const auto &repair, const auto &granted) { repairs_.onReposition(repair, granted); };
    context.onUnrecoverable = [](const auto &repair) { std::cout << "lost: extent " << repair.extent << '\n'; };
    return context;
}

bool Service::saveIdentity(const stowage::TableIdentity &identity) {
    const bool isStart = !client_.isRecorded(0);
    if (isStart && !client_.isTableProven()) {
        // What an old or foreign table calls obsolete may be in use. Such files become unexplained instead.
        table_.obsolete.clear();
    }
    table_.identity = identity;
    table_.save();
    return true;
}

int Service::run() {
    for (bool hasInput = true; !client_.isStopped() && (hasInput || !commands_.isIdle());) {
        const Time now = std::chrono::steady_clock::now();
        const int clientWork = client_.poll(now);
        repairs_.poll(now);
        // Commands wait for the background work, so that they find the data of all extents.
        const bool isBusy = replicas_.poll(now) > 0 || commands_.poll(now) > 0 || clientWork > 0;
        std::cout.flush();

        pollfd ready[] = {{hasInput ? STDIN_FILENO : -1, POLLIN, 0}, {client_.descriptor(), client_.events(), 0}};
        if (poll(ready, 2, isBusy ? 0 : 50) > 0 && ready[0].revents != 0) {
            hasInput = readInput();
        }
    }
    return client_.isStopped() ? EXIT_FAILURE : EXIT_SUCCESS;
}

/// Returns false at the end of the input.
bool Service::readInput() {
    char bytes[4096];
    const ssize_t count = read(STDIN_FILENO, bytes, sizeof bytes);
    if (count <= 0) {
        return false;
    }
    input_.append(bytes, static_cast<std::size_t>(count));
    for (std::size_t end = input_.find('\n'); end != std::string::npos; end = input_.find('\n')) {
        commands_.add(input_.substr(0, end));
        input_.erase(0, end + 1);
    }
    return true;
}

}  // namespace volumes
