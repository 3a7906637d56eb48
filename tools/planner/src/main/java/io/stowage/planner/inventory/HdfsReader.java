package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code hdfs dfsadmin -report}: sections by state, and in them a block of lines for each datanode. */
final class HdfsReader implements SystemReader {
    private static final Pattern SIGN = Pattern.compile("(?im)^[ \\t]*+(DFS Used|Configured Capacity) ?: ");
    private static final Pattern SECTION = Pattern.compile("([a-z ]{1,40}) datanodes \\((\\d{1,9})\\):");

    /** The size in the brackets is rounded, and its TB are TiB. */
    private static final Pattern BYTES = Pattern.compile("(\\d{1,18}) *\\(.*\\)");

    @Override
    public String system() {
        return "HDFS";
    }

    @Override
    public boolean knows(final InventoryFile file) {
        return SIGN.matcher(file.text()).find();
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final Findings findings) {
        findings.note(
                "HDFS lists no single disks: each datanode counts as one, of its Configured Capacity less Non DFS Used");
        for (final InventoryFile file : files) {
            final List<Datanode> datanodes = new ArrayList<>();
            long announced = 0;
            boolean isDead = false;
            int number = 0;
            for (final String line : file.text().lines().map(String::strip).toList()) {
                number++;
                final Matcher section = SECTION.matcher(line.toLowerCase(Locale.ROOT));
                final int colon = line.indexOf(':');
                final String label = Findings.key(line.substring(0, Math.max(0, colon)));
                if (section.matches()) {
                    isDead = section.group(1).equals("dead");
                    announced += Integer.parseInt(section.group(2));
                } else if (label.equals("name")) {
                    datanodes.add(new Datanode(file, number, isDead, new HashMap<>()));
                }
                if (colon > 0 && !datanodes.isEmpty()) {
                    datanodes
                            .getLast()
                            .fields()
                            .putIfAbsent(label, line.substring(colon + 1).strip());
                }
            }
            if (datanodes.size() < announced) {
                throw file.fault("it announces " + Text.count(announced, "datanode") + " and lists " + datanodes.size()
                        + "; save the whole output of 'hdfs dfsadmin -report'");
            }
            datanodes.forEach(datanode -> findings.add(datanode.address(), datanode.disk()));
        }
    }

    private record Datanode(InventoryFile file, int line, boolean isDead, Map<String, String> fields) {
        String address() {
            return field("Name").split(" ", 2)[0];
        }

        Disk disk() {
            final String host = field("Hostname").isEmpty() ? address().replaceFirst(":\\d+$", "") : field("Hostname");
            final long capacity = bytes("Configured Capacity") - bytes("Non DFS Used");
            return new Disk(
                    address(), Place.ofLocation(host, field("Rack")), "", capacity, bytes("DFS Used"), state(), false);
        }

        private Disk.State state() {
            final String status = Findings.key(field("Decommission Status"));
            if (status.equals("decommissioned")) {
                return Disk.State.OUT;
            }
            if (status.contains("maintenance")) {
                return Disk.State.MAINTENANCE;
            }
            return isDead ? Disk.State.DOWN : status.contains("progress") ? Disk.State.DRAINING : Disk.State.UP;
        }

        private String field(final String label) {
            return fields.getOrDefault(Findings.key(label), "");
        }

        private long bytes(final String label) {
            final Matcher bytes = BYTES.matcher(field(label));
            if (!bytes.matches()) {
                throw file.fault(
                        line,
                        "datanode " + address() + " has no line like '" + label
                                + ": 1024 (1 KB)'; save the whole output of 'hdfs dfsadmin -report'");
            }
            return Long.parseLong(bytes.group(1));
        }
    }
}
