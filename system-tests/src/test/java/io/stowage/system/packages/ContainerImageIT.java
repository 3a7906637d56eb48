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
import java.util.HexFormat;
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

/** Tests the format and contents of the container image. {@link ContainerIT} runs it. */
@Timeout(600)
@EnabledOnOs(OS.LINUX)
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no image was built")
@Tag("slow")
class ContainerImageIT {
    private static final JsonMapper JSON = new JsonMapper();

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
    void shouldOpenTheDataDirectoryOnlyToItsUserAndGroupZero() throws Exception {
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
                .startsWith("drwxrwx--- " + user.replaceAll(":.*", "/0 "))
                .endsWith(" ./var/lib/stowage/");
    }

    @Test
    void shouldContainTheLicences() throws Exception {
        final Path root = Files.createDirectory(scratch.resolve("root"));
        for (final JsonNode layer : manifest().get("layers")) {
            Command.run(
                    "tar",
                    "--no-same-owner",
                    "--exclude=modules",
                    "-xf",
                    blob(layer).toString(),
                    "-C",
                    root.toString());
        }
        final Path doc = root.resolve("usr/share/doc");

        assertThat(doc.resolve("stowage/LICENSE")).content().contains("Apache License");
        assertThat(doc.resolve("stowage/THIRD-PARTY.txt")).content().contains("logback");
        assertThat(doc.resolve("java/java.base/LICENSE")).content().contains("GNU General Public License");
        if (Files.exists(Path.of("/etc/debian_version"))) {
            assertThat(doc.resolve("source-packages.txt")).content().contains("glibc ", "coreutils ");
            assertThat(doc.resolve("libc6/copyright")).content().contains("/usr/share/common-licenses/LGPL-2.1");
            assertThat(root.resolve("usr/share/common-licenses/LGPL-2.1")).isNotEmptyFile();
        }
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
