#include "lookup.hpp"

#include <netdb.h>
#include <signal.h>
#include <unistd.h>

#include <chrono>
#include <map>
#include <mutex>
#include <system_error>
#include <thread>

namespace stowage {
namespace {

using Clock = std::chrono::steady_clock;

/// An answer is shared for so long.
constexpr std::chrono::seconds kFresh{1};

struct Name {
    std::shared_ptr<const NameAnswer> answer;
    Clock::time_point answered;
    pid_t askedBy = 0;  ///< 0: no question is open. The child of a fork has not got the thread, and asks again.
};

struct Names {
    std::mutex mutex;
    std::map<std::pair<std::string, std::string>, Name> all;
};

/// Never destroyed: an answer may come while the program ends.
Names &names() {
    static Names *const ofProcess = new Names;
    return *ofProcess;
}

std::shared_ptr<NameAnswer> resolve(const Endpoint &endpoint, int flags) {
    auto answer = std::make_shared<NameAnswer>();
    addrinfo hints{};
    hints.ai_socktype = SOCK_DGRAM;
    hints.ai_flags = AI_NUMERICSERV | flags;
    addrinfo *found = nullptr;
    const int error = getaddrinfo(endpoint.host.c_str(), endpoint.port.c_str(), &hints, &found);
    if (error != 0) {
        answer->why = "there is no host " + endpoint.host + " (" + gai_strerror(error) + ")";
        return answer;
    }
    for (const addrinfo *each = found; each != nullptr; each = each->ai_next) {
        SocketAddress address;
        std::memcpy(&address.bytes, each->ai_addr, each->ai_addrlen);
        address.length = each->ai_addrlen;
        answer->addresses.push_back(address);
    }
    freeaddrinfo(found);
    return answer;
}

/// The last addresses stay where the name service fails: its outage must not keep chunks from a server that runs.
void keep(Name &name, std::shared_ptr<const NameAnswer> answer) {
    if (!answer->addresses.empty() || !name.answer || name.answer->addresses.empty()) {
        name.answer = std::move(answer);
    }
    name.answered = Clock::now();
    name.askedBy = 0;
}

/// A thread for each open question, so that a name which hangs holds up no other. It takes none of the program's signals.
void ask(const Endpoint &endpoint, Name &name) {
    sigset_t all;
    sigset_t before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    try {
        std::thread([endpoint, &name] {
            auto answer = resolve(endpoint, 0);
            const std::lock_guard lock(names().mutex);
            keep(name, std::move(answer));
        }).detach();
        name.askedBy = getpid();
    } catch (const std::system_error &error) {
        keep(name, std::make_shared<NameAnswer>(
                       NameAnswer{{}, "no thread can be started to look up " + endpoint.host + " (" + error.what() + ")"}));
    }
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

}  // namespace

std::shared_ptr<const NameAnswer> lookUp(const Endpoint &endpoint) {
    if (auto literal = resolve(endpoint, AI_NUMERICHOST); !literal->addresses.empty()) {
        return literal;
    }
    const std::lock_guard lock(names().mutex);
    Name &name = names().all[{endpoint.host, endpoint.port}];
    if ((!name.answer || Clock::now() - name.answered >= kFresh) && name.askedBy != getpid()) {
        ask(endpoint, name);
    }
    return name.answer;
}

}  // namespace stowage
