package io.stowage.agent;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.SmallFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * The agent's persistent state: its node's address and its chunks. Immutable.
 *
 * @param dataIp the node's data IP; empty if none is chosen yet.
 * @param sites the node's chunks.
 * @param incarnation a number that increases with each start of the agent; 0 before the first.
 * @param formerPorts the ports of former chunks. They are never reused, so that no new chunk is mistaken for an old
 *     one.
 * @param nodeName the name of the node that this state belongs to; empty if unknown.
 */
record AgentState(String dataIp, List<ChunkSite> sites, long incarnation, List<Integer> formerPorts, String nodeName) {
    static final AgentState EMPTY = new AgentState("", List.of(), 0);

    private static final String FILE = "agent.json";

    AgentState(final String dataIp, final List<ChunkSite> sites, final long incarnation) {
        this(dataIp, sites, incarnation, List.of(), "");
    }

    /** Returns a copy with the given chunks. The ports of dropped chunks are added to {@code formerPorts}. */
    AgentState with(final List<ChunkSite> now) {
        final List<Integer> ports = now.stream().map(ChunkSite::port).toList();
        return new AgentState(
                dataIp,
                List.copyOf(now),
                incarnation,
                Stream.concat(formerPorts.stream(), sites.stream().map(ChunkSite::port))
                        .distinct()
                        .filter(port -> !ports.contains(port))
                        .toList(),
                nodeName);
    }

    AgentState withNodeName(final String name) {
        return new AgentState(dataIp, sites, incarnation, formerPorts, name);
    }

    /** Returns a new set of the current and former chunk ports, which a new chunk must not use. */
    Set<Integer> takenPorts() {
        final Set<Integer> taken = new HashSet<>(formerPorts);
        sites.forEach(site -> taken.add(site.port()));
        return taken;
    }

    /** Loads the state from a data directory, or returns an empty state if none was saved. */
    static AgentState load(final Path directory) {
        final Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return EMPTY;
        }
        try {
            final Config json = ConfigFactory.parseString(SmallFiles.read(file));
            final List<ChunkSite> sites = json.getConfigList("chunks").stream()
                    .map(chunk -> new ChunkSite(
                            chunk.getInt("port"),
                            Path.of(chunk.getString("directory")),
                            chunk.getLong("capacityBytes"),
                            chunk.hasPath("chunk") ? chunk.getInt("chunk") : 0,
                            chunk.hasPath("mountPoint") ? chunk.getString("mountPoint") : "",
                            chunk.hasPath("tier") && chunk.getString("tier").equals(Tier.PERFORMANCE.name())
                                    ? Tier.PERFORMANCE
                                    : Tier.CAPACITY))
                    .toList();
            return new AgentState(
                    json.getString("dataIp"),
                    List.copyOf(sites),
                    json.hasPath("incarnation") ? json.getLong("incarnation") : 0,
                    json.hasPath("formerPorts") ? List.copyOf(json.getIntList("formerPorts")) : List.of(),
                    json.hasPath("nodeName") ? json.getString("nodeName") : "");
        } catch (final ConfigException | IOException malformed) {
            throw new AgentException(
                    file + " cannot be read (" + FileErrors.describe(malformed, file)
                            + "); repair it, or remove it to register this node's chunks again",
                    malformed);
        }
    }

    /** Saves the state atomically. */
    void save(final Path directory) {
        final Path file = directory.resolve(FILE);
        try {
            DurableFiles.replace(file, asJson() + '\n');
        } catch (final IOException e) {
            throw new AgentException(
                    file + " cannot be written (" + FileErrors.describe(e, file)
                            + "); check free space and permissions",
                    e);
        }
    }

    private String asJson() {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject().writeStringProperty("dataIp", dataIp).writeArrayPropertyStart("chunks");
            for (final ChunkSite site : sites) {
                json.writeStartObject()
                        .writeNumberProperty("port", site.port())
                        .writeStringProperty("directory", site.directory().toString())
                        .writeNumberProperty("capacityBytes", site.capacityBytes())
                        .writeNumberProperty("chunk", site.chunk())
                        .writeStringProperty("mountPoint", site.mountPoint())
                        .writeStringProperty("tier", site.tier().name())
                        .writeEndObject();
            }
            json.writeEndArray().writeNumberProperty("incarnation", incarnation).writeArrayPropertyStart("formerPorts");
            formerPorts.forEach(json::writeNumber);
            json.writeEndArray().writeStringProperty("nodeName", nodeName).writeEndObject();
        }
        return text.toString();
    }
}
