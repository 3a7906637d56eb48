#ifndef VOLUMES_SERVICE_HPP
#define VOLUMES_SERVICE_HPP

#include "commands.hpp"

#include <stowage/extent_manager_client.hpp>

namespace volumes {

/// Connects the parts to the client, and polls them.
class Service {
public:
    Service(const stowage::ExtentManagerClient::Context &context, const Path &tableFile, const Path &disksDirectory);

    /// Runs until the input has ended and is answered, or the server has stopped this manager. Returns the exit status.
    int run();

private:
    stowage::ExtentManagerClient::Context withCallbacks(stowage::ExtentManagerClient::Context context);
    bool saveIdentity(const stowage::TableIdentity &identity);
    bool readInput();

    Table table_;
    Disks disks_;
    stowage::ExtentManagerClient client_;
    DiskComparison comparison_{client_, table_, disks_};
    Replicas replicas_{client_, table_, disks_};
    Repairs repairs_{client_, table_, comparison_, replicas_};
    Commands commands_{client_, table_, comparison_, replicas_, repairs_};
    std::string input_;
};

}  // namespace volumes

#endif
