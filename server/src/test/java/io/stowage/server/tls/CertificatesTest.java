package io.stowage.server.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Authority;
import io.stowage.faults.Subprocess;
import io.stowage.server.TestServers;
import io.stowage.server.config.Key;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CertificatesTest {
    @Test
    void shouldNotReportARenewedCertificateThatItDoesNotServe(@TempDir final Path directory) throws IOException {
        // given: the key comes through a named pipe, which pauses the load after the certificate has been read
        final Authority authority = new Authority(directory.resolve("ca"));
        final Authority.Issued old = authority.issue("old", "/CN=a", "DNS:old", 1);
        final Authority.Issued renewed = authority.issue("renewed", "/CN=a", "DNS:renewed", 20);
        final Path pipe = directory.resolve("key");
        Subprocess.of("mkfifo").arguments(pipe.toString()).runChecked();
        final StandaloneServer.Context ctx = TestServers.context(directory);
        ctx.config().set(Key.TLS_CERTIFICATE, old.certificate().toString()).set(Key.TLS_KEY, pipe.toString());
        final CompletableFuture<Certificates> loading = CompletableFuture.supplyAsync(() -> new Certificates(ctx));

        // when: the certificate is renewed during the load, and its key never arrives
        try (OutputStream key = Files.newOutputStream(pipe)) {
            Files.copy(renewed.certificate(), old.certificate(), REPLACE_EXISTING);
            Files.delete(pipe);
            Files.copy(old.key(), key);
        }

        // then
        try (Certificates certificates = loading.join()) {
            assertThat(certificates.names().hostNames()).containsExactly("old");
            assertThat(certificates.expiry()).isBefore(Instant.now().plus(Duration.ofDays(2)));
        }
    }
}
