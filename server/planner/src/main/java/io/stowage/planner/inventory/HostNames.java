package io.stowage.planner.inventory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Decides which datanodes are on one machine, from the host names that they report and their IP addresses. */
final class HostNames {
    private final Map<String, Set<String>> addressesByName = new HashMap<>();

    void add(final String name, final String address) {
        if (!name.isEmpty() && !address.isEmpty()) {
            addressesByName
                    .computeIfAbsent(InventoryBuilder.key(name), _ -> new HashSet<>())
                    .add(address.startsWith("127.") ? "loopback" : address);
        }
    }

    /**
     * Returns a datanode's node, once all datanodes are added. A shared {@code localhost} identifies no machine. Any
     * other shared name may be a machine with several addresses, which is the safe assumption.
     */
    String node(final String name, final String address, final InventoryBuilder builder) {
        final String key = InventoryBuilder.key(name);
        if (address.isEmpty() || addressesByName.getOrDefault(key, Set.of()).size() < 2) {
            return name.isEmpty() ? address : name;
        }
        if (key.matches("(ip6-)?localhost[46]?(\\..*)?|127\\.[\\d.]+|0\\.0\\.0\\.0")) {
            builder.note("Named by their addresses, because their host name is " + name, address);
            return address;
        }
        builder.warn(
                "Datanodes with different addresses count as one node, because they share a host name"
                        + " (rename them in the file if they are separate machines)",
                name);
        return name;
    }
}
