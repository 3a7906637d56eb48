package io.stowage.server.config;

import io.stowage.probe.CpuSet;

/**
 * The server's settings for CPU pinning and memory locking.
 *
 * @param cpus the CPUs that the main loop may run on, such as {@code "3"} or {@code "2-3,6"}; empty for any.
 * @param lockMemory whether to lock the engine's tables in memory, so that they are not swapped out.
 */
public record MachineSettings(String cpus, boolean lockMemory) {
    /**
     * Validates the CPU list.
     *
     * @throws IllegalArgumentException if it is malformed.
     */
    public MachineSettings {
        if (!cpus.isEmpty()) {
            CpuSet.parse(cpus);
        }
    }
}
