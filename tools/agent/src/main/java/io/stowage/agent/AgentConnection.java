package io.stowage.agent;

import io.stowage.client.SessionContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * How the agent's chunks connect to the server.
 *
 * @param serverName the server's name in log messages.
 * @param isToThisMachine whether the server runs on the agent's machine.
 * @param chunkChannels returns the channels to try, the preferred one first.
 * @param sessions creates the settings of a new session in the chunk role.
 */
public record AgentConnection(
        String serverName,
        boolean isToThisMachine,
        Supplier<List<String>> chunkChannels,
        Supplier<SessionContext> sessions) {}
