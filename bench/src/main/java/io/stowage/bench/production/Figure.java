package io.stowage.bench.production;

import io.stowage.bench.output.Numbers;
import org.jspecify.annotations.Nullable;

/** A row of the report. Its title gives the unit. */
public enum Figure {
    MEDIAN("one blocking client: median, ms", 2),
    P99("one blocking client: p99, ms", 2),
    CLIENTS("16 blocking clients, writes/s", 0),
    PIPELINED("pipelined at the best depth, writes/s", 0),
    BEST_DEPTH("best pipeline depth", 0),
    PIPELINED_ENCRYPTED("alternating rounds with member encryption, writes/s", 0),
    PIPELINED_UNENCRYPTED("alternating rounds without member encryption, writes/s", 0),
    IDLE_CPU("idle member, no clients: % of a core", 1),
    KEEPALIVE_CPU("idle member, 100 chunks or leases: % of a core", 1),
    NEW_MEMBER_CPU("the same, just after the first start: % of a core", 1),
    IDLE_MEMORY("idle member, 100 chunks or leases: resident MiB", 0),
    LOADED_MEMORY("member after the loads: resident MiB", 0),
    IDLE_PSS("idle member, 100 chunks or leases: PSS, MiB", 0),
    LOADED_PSS("member after the loads: PSS, MiB", 0),
    SETTLED_CPU("idle member, second minute after a start: % of a core", 1),
    FIRST_START("first start, s", 2),
    RESTART("restart after kill -9 of all, s", 2),
    LOADED_RESTART("restart after the loads, s", 2),
    RECONNECT_GRANT("first write after a restart, 100 chunks reconnecting, s", 2),
    CRASH_GRANT("the same after kill -9 of all under load, s", 2),
    CRASH_RATE("load before that kill, writes/s", 0),
    CATCH_UP("restarted follower under load: caught up, s (120: not yet)", 1),
    CATCH_UP_SHARE("restarted follower: % of the clients' rate meanwhile", 0),
    WIPED_CATCH_UP("wiped follower under load: caught up, s (120: not yet)", 1),
    WIPED_SHARE("wiped follower: % of the clients' rate meanwhile", 0),
    PAUSES("snapshot pauses, 100 chunks: % of the time", 2),
    LARGE_PAUSES("snapshot pauses, 10,000 chunks: % of the time", 2),
    KILL_OUTAGE("kill -9 of the leader: outage of a TLS client, s", 2),
    LOADED_KILL_OUTAGE("the same under full load, s", 2),
    HAND_OVER_PAUSE("planned hand-over: pause of a TLS client, s", 2),
    OUTAGE_AERON("frozen leader: outage of an Aeron client, s", 2),
    OUTAGE_TLS("frozen leader: outage of a TLS client, s", 2),
    OUTAGE_TLS_CHUNK("frozen leader: outage of a TLS chunk, s", 2),
    OUTAGE_DATAGRAM_CHUNK("frozen leader: outage of a datagram chunk, s", 2);

    private final String title;
    private final int decimals;

    Figure(final String title, final int decimals) {
        this.title = title;
        this.decimals = decimals;
    }

    String title() {
        return title;
    }

    String text(final @Nullable Double value) {
        return value == null ? "-" : Numbers.format("%,." + decimals + "f", value);
    }
}
