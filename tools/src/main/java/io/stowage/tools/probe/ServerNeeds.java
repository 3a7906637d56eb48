package io.stowage.tools.probe;

import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.probe.CpuSet;
import io.stowage.server.config.Key;
import java.util.Objects;

/**
 * The server settings that tuning advice depends on.
 *
 * @param cpus the CPUs that the main loop is pinned to; empty if it is not pinned.
 * @param host the host of {@code server.endpoint}; empty for a cluster member, which does not use that setting.
 */
record ServerNeeds(CpuSet cpus, int maxSessions, String host) {
    static ServerNeeds of(final Settings settings) {
        final CpuSet cpus;
        try {
            cpus = CpuSet.parse(settings.string(Key.SERVER_CPUS));
        } catch (final IllegalArgumentException e) {
            throw settings.invalidValue(
                    Key.SERVER_CPUS, Objects.requireNonNullElse(e.getMessage(), "it is not a list of CPUs"));
        }
        final String endpoint =
                settings.string(Key.CLUSTER_MEMBERS).isEmpty() ? settings.string(Key.SERVER_ENDPOINT) : "";
        return new ServerNeeds(cpus, settings.count(Key.SESSION_MAX_SESSIONS), HostPort.beforePort(endpoint));
    }

    boolean isPinned() {
        return cpus.count() > 0;
    }
}
