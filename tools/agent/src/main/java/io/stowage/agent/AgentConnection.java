package io.stowage.agent;

import io.stowage.client.SessionContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * How the agent's chunks connect to the server.
 *
 * @param serverName the server's name in log messages.
 * @param serverHosts the hosts of the server or members; none for shared memory.
 * @param listenerHosts returns the hosts on which the server listens, if it runs on this machine.
 * @param chunkChannels returns the channels to try, the preferred one first.
 * @param sessions creates the settings of a new session in the chunk role.
 */
public record AgentConnection(
        String serverName,
        List<String> serverHosts,
        Supplier<List<String>> listenerHosts,
        Supplier<List<String>> chunkChannels,
        Supplier<SessionContext> sessions) {}
