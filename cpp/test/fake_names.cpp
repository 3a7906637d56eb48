#include "fake_names.hpp"

#include <dlfcn.h>
#include <netdb.h>

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>

namespace {

struct Service {
    std::mutex mutex;
    std::condition_variable changed;
    std::map<std::string, std::string> addresses{{"localhost", "127.0.0.1"}};
    std::map<std::string, int> questions;
};

/// Never destroyed: a question may still wait when the tests end.
Service &service = *new Service;

}  // namespace

void fake_names::answer(const std::string &name, const std::string &address) {
    const std::lock_guard lock(service.mutex);
    service.addresses[name] = address;
    service.changed.notify_all();
}

int fake_names::questions(const std::string &name) {
    const std::lock_guard lock(service.mutex);
    return service.questions[name];
}

extern "C" int getaddrinfo(const char *name, const char *port, const addrinfo *hints, addrinfo **found) {
    static const auto real = reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
    addrinfo numeric = *hints;
    numeric.ai_flags |= AI_NUMERICHOST;
    const int error = real(name, port, &numeric, found);
    if (error == 0 || (hints->ai_flags & AI_NUMERICHOST) != 0) {
        return error;
    }
    std::unique_lock lock(service.mutex);
    service.questions[name]++;
    if (!service.changed.wait_for(lock, std::chrono::seconds(60), [&] { return service.addresses.count(name) > 0; })) {
        return EAI_AGAIN;
    }
    const std::string &address = service.addresses[name];
    return address.empty() ? EAI_NONAME : real(address.c_str(), port, &numeric, found);
}
