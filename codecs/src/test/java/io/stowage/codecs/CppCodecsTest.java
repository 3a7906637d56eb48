package io.stowage.codecs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import uk.co.real_logic.sbe.generation.cpp.CppGenerator;
import uk.co.real_logic.sbe.generation.cpp.NamespaceOutputManager;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.xml.IrGenerator;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

/**
 * Checks that the headers in {@code cpp/generated} match the schema. To regenerate them, run
 * {@code ./mvnw -pl codecs test -Dtest=CppCodecsTest -Dstowage.cpp.update=true}.
 */
class CppCodecsTest {
    private static final Path HEADERS = Path.of("..", "cpp", "generated");
    private static final String NAMESPACE = "stowage.codecs";

    /** The messages that the C++ clients use. Generating the others would add megabytes. */
    static final Set<String> MESSAGES = Set.of(
            "ConnectRequest",
            "Challenge",
            "ChallengeResponse",
            "SessionEvent",
            "SessionClose",
            "Datagram",
            "StreamHeader",
            "RegisterNode",
            "RegisterNodeReply",
            "RegisterChunk",
            "RegisterChunkReply",
            "KeepAlive",
            "KeepAliveReply",
            "CommandReply",
            "CapabilityEnabled",
            "SessionKeepAlive",
            "ConnectEm",
            "ConnectEmReply",
            "CheckTable",
            "ReportFindings",
            "ReservationsQuery",
            "ReservationsReply",
            "EmHeartbeat",
            "EmHeartbeatReply",
            "ReserveForAllocation",
            "ReserveForAllocationReply",
            "FreeForAllocation",
            "FreeForReposition",
            "ReserveForReposition",
            "ReserveForRepositionReply",
            "EndRepositions",
            "ReportSpaceBegin",
            "ReportSpaceRows",
            "ReportSpaceEnd",
            "ReportSpaceReply",
            "SpaceDelta",
            "RemoveExtents",
            "UpdateProvision",
            "ChunksQuery",
            "ChunksReply",
            "LeaseOwnerQuery",
            "LeaseOwnerReply",
            "LeaseOwnerHint",
            "TopologyChanged",
            "ReportWanted",
            "SlotsFreed",
            "ModeChanged",
            "ChunkStateChanged",
            "FindPeers",
            "FindPeersReply",
            "DiskGone",
            "ReportSpread",
            "SafetyChanged",
            "ChunkCapabilitiesEnabled",
            "PoolsQuery",
            "PoolsReply");

    @TempDir
    private Path generated = Path.of("");

    @Test
    void shouldMatchTheHeadersOfTheCppClient() throws Exception {
        generate(generated);
        final Map<String, String> expected = contents(generated);
        if (Boolean.getBoolean("stowage.cpp.update")) {
            for (final String oldHeader : contents(HEADERS).keySet()) {
                Files.delete(HEADERS.resolve(oldHeader));
            }
            generate(HEADERS);
        }
        final Map<String, String> found = contents(HEADERS);
        final Set<String> names = new TreeSet<>(expected.keySet());
        names.addAll(found.keySet());
        names.removeIf(name -> Objects.equals(found.get(name), expected.get(name)));
        assertThat(names)
                .as("headers in cpp/generated that are out of date; see the comment of this test")
                .isEmpty();
    }

    private static void generate(final Path directory) throws Exception {
        final Ir all;
        try (InputStream schema = CppCodecsTest.class.getResourceAsStream("stowage-schema.xml")) {
            all = new IrGenerator().generate(XmlSchemaParser.parse(schema, ParserOptions.DEFAULT), NAMESPACE);
        }
        final Ir subset = new Ir(
                all.packageName(),
                all.namespaceName(),
                all.id(),
                all.version(),
                all.description(),
                all.semanticVersion(),
                all.byteOrder(),
                all.headerStructure().tokens());
        all.messages().stream()
                .filter(message -> MESSAGES.contains(message.getFirst().name()))
                .forEach(message -> subset.addMessage(message.getFirst().id(), message));
        assertThat(subset.messages()).hasSameSizeAs(MESSAGES);
        // The client must not throw when a newer server sends an unknown enum value.
        final boolean decodesUnknownEnumValues = true;
        new CppGenerator(
                        subset,
                        decodesUnknownEnumValues,
                        new NamespaceOutputManager(directory.toString(), subset.applicableNamespace()))
                .generate();
    }

    private static Map<String, String> contents(final Path directory) throws IOException {
        final Map<String, String> byName = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                byName.put(directory.relativize(file).toString(), Files.readString(file));
            }
        }
        return byName;
    }
}
