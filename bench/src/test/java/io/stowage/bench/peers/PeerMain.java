package io.stowage.bench.peers;

import java.util.List;

/**
 * A fake of the {@code bench/peers} program, which is not built with this module. It accepts the same arguments, and
 * prints canned results.
 */
public final class PeerMain {
    private PeerMain() {}

    /**
     * Prints the canned result of a command.
     *
     * @param args {@code list}, {@code time}, {@code fill} or {@code serve}, and its options.
     */
    public static void main(final String[] args) {
        final List<String> all = List.of(args);
        if (args[0].equals("list")) {
            System.out.println("""
                    {"peers": [
                      {"peer": "good", "version": "1.0", "considersCapacity": true, "promisedRacks": 3},
                      {"peer": "broken", "version": "1.0", "considersCapacity": false, "promisedRacks": 2}]}""");
        } else if (args[0].equals("serve")) {
            serve();
        } else if (after(all, "--peer").equals("broken")) {
            System.err.println("no such luck");
            System.exit(1);
        } else if (args[0].equals("time")) {
            System.out.println("""
                    {"peer": "good", "version": "1.0", "considersCapacity": true, "chunks": 100, "fullPercent": %s,
                     "seed": %s, "decisions": 2000, "failures": 0, "nsPerDecision": 5000, "minNsPerDecision": 4500,
                     "cpuNsPerDecision": 4000, "bytesPerDecision": 1234.5, "batches": [5000, 4500]}""".formatted(after(all, "--full"), after(all, "--seed")));
        } else {
            System.out.println("""
                    {"peer": "good", "refreshEvery": %s, "chunks": 100, "endedBy": "time", "decisions": 5000,
                     "failures": 7, "meanUtilisation": 0.8, "maxUtilisation": 1.0, "maxOverMean": 1.25, "stddev": 0.1,
                     "minUtilisation": 0.6, "overfull": 0, "rackViolations": 3, "zoneSpread": 2.5,
                     "newChunkShare": 1.1, "failuresAfter": 0}""".formatted(after(all, "--refresh-every")));
        }
    }

    /**
     * Prints a canned result for each line of standard input. Exits with status 1 at a line that asks for two clients.
     */
    private static void serve() {
        for (String turn = IO.readln(); turn != null; turn = IO.readln()) {
            if (turn.startsWith("2 ")) {
                System.err.println("no such luck");
                System.exit(1);
            }
            System.out.println("""
                    {"extents": 3200, "elapsedNs": 500000000, "records": 9600, "syncs": 3200}""");
        }
    }

    private static String after(final List<String> arguments, final String option) {
        return arguments.get(arguments.indexOf(option) + 1);
    }
}
