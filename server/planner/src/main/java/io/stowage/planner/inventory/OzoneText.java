package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The text of {@code ozone admin datanode usageinfo} and {@code list}, converted to the entries of their JSON form. */
final class OzoneText {
    private static final Pattern TITLE = Pattern.compile("Usage Information \\((\\d{1,9}) Datanodes?\\)");
    private static final Pattern LISTED =
            Pattern.compile("Datanode: +(\\S+) +\\((.*)/([^/]*)/([^/]*)/\\d+ pipelines?\\)");
    private static final Pattern FIRST = Pattern.compile(
            "(?i)(?:Usage info for datanode with UUID|(?:Datanode ?)?(?:UU)?ID\\s*+:)\\s*+([\\w-]++):?");
    private static final Pattern SIGNATURE = Pattern.compile("(?i)(Ozone Used|SCM ?Used)\\s*+:.*");
    private static final Pattern BYTES = Pattern.compile("(-?)(\\d{1,18})\\s*+B?\\s*+(\\(.*)?");

    /** Maps the labels of the text output to JSON field names. */
    private static final Map<String, String> TEXTS = Map.of(
            "ipaddress", "ipAddress",
            "hostname", "hostName",
            "operationalstate", "opState",
            "healthstate", "healthState");

    private static final Map<String, String> NUMBERS = Map.of(
            "capacity", "capacity",
            "ozonecapacity", "ozoneCapacity",
            "used", "used",
            "scmused", "ozoneUsed",
            "ozoneused", "ozoneUsed",
            "remaining", "remaining",
            "ozoneavailable", "ozoneAvailable",
            "filesystemavailable", "filesystemAvailable",
            "totalvolumecount", "totalVolumeCount",
            "healthyvolumecount", "healthyVolumeCount");

    private OzoneText() {}

    static boolean isIn(final InventoryFile file) {
        return file.lines()
                .map(line -> line.text().strip())
                .anyMatch(line -> TITLE.matcher(line).matches()
                        || LISTED.matcher(line).matches()
                        || SIGNATURE.matcher(line).matches());
    }

    static List<ObjectNode> read(final InventoryFile file) {
        final List<ObjectNode> datanodes = new ArrayList<>();
        long announced = 0;
        for (final InventoryFile.Line line : file.eachLine()) {
            final String text = line.text().strip();
            final Matcher title = TITLE.matcher(text);
            final Matcher listed = LISTED.matcher(text);
            final Matcher first = FIRST.matcher(text);
            if (title.matches()) {
                announced += Integer.parseInt(title.group(1));
            } else if (listed.matches()) {
                datanodes.add(datanode(listed.group(1))
                        .put("networkLocation", listed.group(2))
                        .put("ipAddress", listed.group(3))
                        .put("hostName", listed.group(4)));
            } else if (first.matches()) {
                datanodes.add(datanode(first.group(1)).put("isUsage", true));
            } else if (!datanodes.isEmpty() && text.contains(":")) {
                put(datanodes.getLast(), file, line);
            }
            file.checkEntryLimit(datanodes.size());
        }
        final long complete = datanodes.stream().filter(OzoneText::hasUsage).count();
        final long expected = Math.max(
                announced, datanodes.stream().filter(one -> one.has("isUsage")).count());
        if (complete < expected) {
            throw file.fault("it has the usage of " + Text.count(complete) + " of its "
                    + Text.count(expected, "datanode") + "; save the whole output of 'ozone admin datanode usageinfo'");
        }
        return datanodes;
    }

    private static ObjectNode datanode(final String id) {
        return JsonNodeFactory.instance.objectNode().put("id", id);
    }

    private static boolean hasUsage(final ObjectNode datanode) {
        return (datanode.has("capacity") || datanode.has("ozoneCapacity"))
                && datanode.has("ozoneUsed")
                && (datanode.has("remaining") || datanode.has("ozoneAvailable") || datanode.has("filesystemAvailable"));
    }

    private static void put(final ObjectNode datanode, final InventoryFile file, final InventoryFile.Line line) {
        final String[] parts = line.text().split(":", 2);
        final String label = InventoryBuilder.key(parts[0]);
        final String value = parts[1].strip();
        final String text = TEXTS.get(label);
        final String number = NUMBERS.get(label);
        if ((text != null && datanode.has(text)) || (number != null && datanode.has(number))) {
            throw file.fault(
                    line.number(), "a datanode starts without its ID; save the whole output of 'ozone admin datanode'");
        }
        if (text != null) {
            datanode.put(text, value);
        } else if (number != null) {
            final Matcher bytes = BYTES.matcher(value);
            if (!bytes.matches()) {
                throw file.fault(
                        line.number(),
                        "'" + value
                                + "' is not a size like '1024 B (1 KB)'; save the command's output again, unchanged");
            }
            datanode.put(number, bytes.group(1).isEmpty() ? Long.parseLong(bytes.group(2)) : 0);
        }
    }
}
