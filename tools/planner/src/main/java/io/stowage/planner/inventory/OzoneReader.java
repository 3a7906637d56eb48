package io.stowage.planner.inventory;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads {@code ozone admin datanode list} and {@code usageinfo} in JSON, and joins them by the ids of datanodes. */
final class OzoneReader implements SystemReader {
    static final String COMMAND = "ozone admin datanode list --most-used --all --json";

    private static final int LISTED_WITHOUT_ALL = 100;
    private static final int USAGES_WITHOUT_COUNT = 3;

    @Override
    public String system() {
        return "Ozone";
    }

    @Override
    public boolean knows(final InventoryFile file) {
        return file.objects().stream().anyMatch(OzoneReader::isDatanode);
    }

    private static boolean isDatanode(final JsonNode object) {
        return object.has("datanodeDetails") || (object.has("hostName") && object.has("ipAddress"));
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final Findings findings) {
        final Map<String, ObjectNode> datanodes = new LinkedHashMap<>();
        boolean hasPlainList = false;
        for (final InventoryFile file : files) {
            final List<ObjectNode> listed = file.objects().stream()
                    .filter(OzoneReader::isDatanode)
                    .map(OzoneReader::flat)
                    .toList();
            hasPlainList |= listed.stream().anyMatch(datanode -> capacity(datanode) == Disk.UNKNOWN);
            noteCut(file, listed, findings);
            for (final ObjectNode datanode : listed) {
                datanodes.merge(
                        Fields.text(datanode, "uuidString", "uuid", "id", "hostName"), datanode, (known, again) -> {
                            again.properties().forEach(field -> known.putIfAbsent(field.getKey(), field.getValue()));
                            return known;
                        });
            }
        }
        if (datanodes.values().stream().allMatch(datanode -> capacity(datanode) == Disk.UNKNOWN)) {
            throw files.getFirst().fault("it has no sizes; add the output of '" + COMMAND + "'");
        }
        findings.note("Ozone lists no single disks: each datanode counts as one");
        if (!hasPlainList) {
            findings.note("Ozone reports sizes only for datanodes that are healthy and in service; add the output of"
                    + " 'ozone admin datanode list --all --json' to have the others named");
        }
        datanodes.forEach((id, datanode) -> add(id, datanode, findings));
    }

    /** Up to version 2.0 name and place stand in an object of their own. */
    private static ObjectNode flat(final JsonNode datanode) {
        final ObjectNode flat = ((ObjectNode) datanode).deepCopy();
        datanode.path("datanodeDetails")
                .properties()
                .forEach(field -> flat.putIfAbsent(field.getKey(), field.getValue()));
        return flat;
    }

    private static void noteCut(final InventoryFile file, final List<ObjectNode> listed, final Findings findings) {
        final boolean isUsage = listed.getFirst().has("ozoneUsed");
        if (listed.size() == (isUsage ? USAGES_WITHOUT_COUNT : LISTED_WITHOUT_ALL)) {
            findings.note(file.name() + " has " + listed.size() + " datanodes, which is where Ozone stops without "
                    + (isUsage ? "-c 100000" : "--all") + ": some may be missing");
        }
    }

    private static void add(final String id, final JsonNode datanode, final Findings findings) {
        final String host = Fields.text(datanode, "hostName", "ipAddress");
        final String operation = Fields.text(datanode, "opState", "persistedOpState");
        final String health = Fields.text(datanode, "healthState");
        if (capacity(datanode) == Disk.UNKNOWN) {
            findings.note(
                    "Left out, because Ozone reports no size", host + " (" + (health + ' ' + operation).strip() + ')');
            return;
        }
        final long used = Fields.scaled(datanode, 1, "ozoneUsed", "used");
        if (Fields.scaled(datanode, 1, "totalUsed", "filesystemUsed") > used) {
            findings.note("What is on the disks beside Ozone's data counts as free", host);
        }
        final Disk.State state = switch (operation) {
            case "DECOMMISSIONED" -> Disk.State.OUT;
            case "ENTERING_MAINTENANCE", "IN_MAINTENANCE" -> Disk.State.MAINTENANCE;
            case "DECOMMISSIONING" -> Disk.State.DRAINING;
            default -> health.equals("DEAD") || health.equals("STALE") ? Disk.State.DOWN : Disk.State.UP;
        };
        final Place place = Place.ofLocation(host, Fields.text(datanode, "networkLocation"));
        findings.add(id, new Disk(Disk.ALL_VOLUMES, place, "", capacity(datanode), used, state, false));
    }

    private static long capacity(final JsonNode datanode) {
        return Fields.scaled(datanode, 1, "ozoneCapacity", "capacity");
    }
}
