package io.stowage.agent;

import java.nio.file.Path;
import java.util.List;

/**
 * The {@code agent.*} settings, after the command line has overridden the configuration file.
 *
 * @param isChunkCountExplicit whether the command line gave the number of chunks.
 * @param areDirectoriesExplicit whether the command line gave the chunk directories.
 * @param isTrial whether new chunks may be on tmpfs.
 */
public record AgentSettings(
        Node node,
        int firstPort,
        long keepAliveIntervalNs,
        int chunkCount,
        boolean isChunkCountExplicit,
        List<Path> chunkDirectories,
        List<Path> performanceDirectories,
        boolean areDirectoriesExplicit,
        boolean probesWrites,
        ExpectedMounts mounts,
        SpaceStatements space,
        boolean isTrial) {
    private static final int CHUNKS_MAX = 256;

    /** The node's identity and location. An empty name or address is detected on the machine. */
    public record Node(String name, String dataIp, String zone, String rack, String brick, String pool) {}

    public AgentSettings {
        if (chunkCount < 1 || chunkCount > CHUNKS_MAX) {
            throw new AgentException("a node has 1 to " + CHUNKS_MAX + " chunks here, not " + chunkCount
                    + "; change --chunks or agent.chunks");
        }
    }

    NamedDirectories directories() {
        return new NamedDirectories(chunkDirectories, performanceDirectories);
    }
}
