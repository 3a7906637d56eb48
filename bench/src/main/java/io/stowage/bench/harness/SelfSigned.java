package io.stowage.bench.harness;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Creates a self-signed certificate for localhost with the JDK's keytool, so that nothing else has to be installed. */
public final class SelfSigned {
    private static final String ALIAS = "bench";

    /** The password of the temporary key store. It is not a secret, but keytool requires one. */
    private static final String PASSWORD = "throw-away";

    private static final String OPTIONS = "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -groupname secp256r1"
            + " -dname CN=localhost -ext SAN=dns:localhost,ip:127.0.0.1 -validity 2 -storetype PKCS12 -alias " + ALIAS
            + " -storepass " + PASSWORD;

    private SelfSigned() {}

    /** Writes the certificate and its key as PEM files to a directory. */
    public static TlsFiles make(final Path directory) {
        final Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        final Path store = directory.resolve("tls.p12");
        final List<String> command = new ArrayList<>(List.of(keytool.toString()));
        command.addAll(List.of(OPTIONS.split(" ")));
        command.addAll(List.of("-keystore", store.toString()));
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new BenchException(keytool + " failed to create a certificate: " + output.strip());
            }
            final KeyStore made = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
            final Path certificate = write(
                    directory.resolve("tls.crt"),
                    "CERTIFICATE",
                    made.getCertificate(ALIAS).getEncoded());
            final Path key = write(
                    directory.resolve("tls.key"),
                    "PRIVATE KEY",
                    made.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
            return new TlsFiles(certificate, certificate, key);
        } catch (final IOException | GeneralSecurityException e) {
            throw new BenchException("no certificate could be made with " + keytool + ": " + FileErrors.describe(e), e);
        }
    }

    private static Path write(final Path file, final String label, final byte[] der) throws IOException {
        final String text = Base64.getMimeEncoder().encodeToString(der);
        return Files.writeString(
                file.toAbsolutePath(), "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
    }
}
