// A volume service: it keeps a table of volumes and their extents, of three replicas each. It rebuilds those on lost chunks, drains
// chunks, reports and repairs spread, and brings a replica to the node where a volume is attached. It takes the lines
// `create NAME EXTENTS`, `attach NAME NODE`, `write NAME TEXT`, `read [NAME]`, `delete NAME` and `list` on its standard input, and
// ends with that. Each replica is a small file below --disks, by default TABLE-FILE.disks. Start reading at service.cpp.

#include "service.hpp"

#include <iostream>

int main(int count, char **arguments) try {
    std::string disks;
    if (count > 2 && std::string(arguments[1]) == "--disks") {
        disks = arguments[2];
        arguments += 2;
        count -= 2;
    }
    if (count != 6 && count != 7) {
        throw std::invalid_argument(
            "usage: volumes [--disks DIRECTORY] HOST:PORT[,...] ID TABLE-FILE CA-FILE (SECRETS-FILE | CERTIFICATE KEY)");
    }
    stowage::ExtentManagerClient::Context context;
    context.server = arguments[1];
    context.id = static_cast<std::uint32_t>(std::stoul(arguments[2]));
    context.caFile = arguments[4];
    (count == 6 ? context.secretsFile : context.certificateFile) = arguments[5];
    context.keyFile = count == 6 ? "" : arguments[6];
    const std::string table = arguments[3];
    return volumes::Service(context, table, disks.empty() ? table + ".disks" : disks).run();
} catch (const std::exception &failure) {
    std::cerr << failure.what() << std::endl;
    return EXIT_FAILURE;
}
