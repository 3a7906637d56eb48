package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the container image without a container engine, by unpacking its layers and running it in a chroot. */
@Timeout(600)
@EnabledOnOs(OS.LINUX)
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no image was built")
@Tag("slow")
class ContainerImageIT {
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * A script that sets up the mounts that a container engine would provide, and execs {@code stowage} in the root
     * directory {@code $0}.
     */
    private static final String CONTAINER = """
            set -e
            mount --bind "$0" "$0"
            mkdir -p "$0/dev" "$0/proc"
            mount --rbind /dev "$0/dev"
            mount -t tmpfs none "$0/dev/shm"
            mount -t proc none "$0/proc"
            export LC_ALL=C.UTF-8 STOWAGE_DIR=/var/lib/stowage
            exec chroot "$0" /opt/stowage/bin/stowage "$@"
            """;

    @TempDir
    private static Path scratch;

    @BeforeAll
    static void unpack() throws Exception {
        final Path image = Path.of("..", "tools", "target", "stowage-" + Version.text() + "-image.tar");
        Command.run("tar", "-xf", image.toString(), "-C", scratch.toString());
    }

    @Test
    void shouldNameEachBlobByItsDigest() throws Exception {
        final JsonNode manifest = manifest();
        final JsonNode content =
                json(blob(manifest.get("config"))).get("rootfs").get("diff_ids");
        for (int i = 0; i < manifest.get("layers").size(); i++) {
            final JsonNode layer = manifest.get("layers").get(i);
            assertThat(Files.size(blob(layer))).isEqualTo(layer.get("size").longValue());
            assertThat(digest(Files.newInputStream(blob(layer))))
                    .isEqualTo(layer.get("digest").stringValue());
            assertThat(digest(new GZIPInputStream(Files.newInputStream(blob(layer)))))
                    .isEqualTo(content.get(i).stringValue());
        }
        // The legacy Docker manifest, for tools that do not support the OCI image layout.
        final JsonNode legacy = json(scratch.resolve("manifest.json")).get(0);
        assertThat(scratch.resolve(legacy.get("Config").stringValue())).isEqualTo(blob(manifest.get("config")));
        assertThat(legacy.get("Layers").size()).isEqualTo(manifest.get("layers").size());
    }

    @Test
    void shouldMakeTheDataDirectoryPrivateToItsUser() throws Exception {
        final JsonNode manifest = manifest();

        final String user =
                json(blob(manifest.get("config"))).get("config").get("User").stringValue();
        final String files = Command.run(
                "tar",
                "--numeric-owner",
                "-tvf",
                blob(manifest.get("layers").get(0)).toString());

        assertThat(files.lines().filter(file -> !file.contains(" 0/0 ")))
                .singleElement()
                .asString()
                .startsWith("drwx------ " + user.replace(':', '/'))
                .endsWith(" ./var/lib/stowage/");
    }

    /** The host's libraries are not visible in the chroot, so this detects any that the image lacks. */
    @Test
    @Tag("long")
    void shouldServeWithNothingButTheImage() throws Exception {
        final Path root = Files.createDirectory(scratch.resolve("root"));
        for (final JsonNode layer : manifest().get("layers")) {
            Command.run("tar", "--no-same-owner", "-xf", blob(layer).toString(), "-C", root.toString());
        }

        assertThat(run(root, "serve", "--port", "0", "--seconds", "0.5")).contains("serving cluster ");
        // The locale comes with the image too.
        assertThat(run(root, "config", "show", "--effective", "-D", "agent.zone=Z\u00FCrich"))
                .contains(" Z\u00FCrich ");
    }

    private static String run(final Path root, final String... args) throws Exception {
        final List<String> command = new ArrayList<>(
                List.of("unshare", "--map-root-user", "--mount", "--pid", "--fork", "sh", "-c", CONTAINER));
        command.add(root.toString());
        command.addAll(List.of(args));
        return Command.run(command.toArray(String[]::new));
    }

    private static JsonNode manifest() throws IOException {
        return json(blob(json(scratch.resolve("index.json")).get("manifests").get(0)));
    }

    private static JsonNode json(final Path file) throws IOException {
        return JSON.readTree(Files.readString(file));
    }

    private static Path blob(final JsonNode descriptor) {
        return scratch.resolve("blobs")
                .resolve(descriptor.get("digest").stringValue().replace(':', '/'));
    }

    private static String digest(final InputStream content) throws Exception {
        final MessageDigest digest = MessageDigest.getInstance("SHA-256");
        try (DigestInputStream in = new DigestInputStream(content, digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return "sha256:" + HexFormat.of().formatHex(digest.digest());
    }
}
