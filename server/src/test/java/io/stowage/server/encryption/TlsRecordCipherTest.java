package io.stowage.server.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.management.ThreadMXBean;
import io.stowage.client.TlsFiles;
import io.stowage.faults.Authority;
import io.stowage.probe.linux.NativeAesGcm;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.Security;
import java.util.Random;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the provider behaves like the JDK's cipher, and that the JDK's TLS uses it. */
@Isolated
class TlsRecordCipherTest {
    private static final int RECORDS = 2_000;

    private final Random random = new Random(7);
    private final SecretKey key = new SecretKeySpec(bytes(32), "AES");
    private final byte[] header = bytes(5);
    private CipherLibrary library = CipherLibrary.OPENSSL;

    @TempDir
    private Path directory;

    @BeforeEach
    void requireOpenSsl() {
        assumeThat(NativeAesGcm.obstacle()).isNull();
    }

    @AfterEach
    void uninstall() {
        Security.removeProvider(TlsCiphers.OpenSslProvider.NAME);
    }

    private byte[] bytes(final int length) {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static GCMParameterSpec nonce(final int number) {
        return new GCMParameterSpec(128, ByteBuffer.allocate(12).putInt(number).array());
    }

    private Cipher ours() throws GeneralSecurityException {
        return Cipher.getInstance(TlsCiphers.TRANSFORMATION, new TlsCiphers.OpenSslProvider(() -> library));
    }

    private byte[] expected(final SecretKey with, final int number, final byte[] plain)
            throws GeneralSecurityException {
        final Cipher jdk = Cipher.getInstance(TlsCiphers.TRANSFORMATION, TlsCiphers.JDK_PROVIDER);
        jdk.init(Cipher.ENCRYPT_MODE, with, nonce(number));
        jdk.updateAAD(header);
        return jdk.doFinal(plain);
    }

    /** Works in place, as TLS does. */
    private byte[] record(final Cipher cipher, final int mode, final SecretKey with, final int number, final byte[] in)
            throws GeneralSecurityException {
        cipher.init(mode, with, nonce(number));
        final byte[] result = new byte[cipher.getOutputSize(in.length)];
        final ByteBuffer out =
                ByteBuffer.allocateDirect(in.length + 19).put(3, in).position(3);
        cipher.updateAAD(header);
        assertThat(cipher.doFinal(out.duplicate().limit(3 + in.length), out)).isEqualTo(result.length);
        assertThat(out.position()).isEqualTo(3 + result.length);
        out.get(3, result);
        return result;
    }

    @Test
    void shouldChangeToOpenSslBetweenRecords() throws GeneralSecurityException {
        final Cipher encrypting = ours();
        final Cipher decrypting = ours();
        for (int number = 0; number < 4; number++) {
            library = number < 2 ? CipherLibrary.JDK : CipherLibrary.OPENSSL;
            final int current = number;
            final byte[] plain = bytes(100);
            final byte[] encrypted = record(encrypting, Cipher.ENCRYPT_MODE, key, number, plain);

            assertThat(encrypted).isEqualTo(expected(key, number, plain));
            assertThatThrownBy(() -> record(decrypting, Cipher.DECRYPT_MODE, key, current + 1, encrypted))
                    .isInstanceOf(AEADBadTagException.class);
            assertThat(record(decrypting, Cipher.DECRYPT_MODE, key, number, encrypted))
                    .isEqualTo(plain);
        }
    }

    @ParameterizedTest
    @CsvSource({"32, 0", "32, 100", "32, 16624", "32, 16640", "32, 100000", "16, 100"})
    void shouldGiveTheSameBytesAsTheJdk(final int keyLength, final int length) throws GeneralSecurityException {
        final SecretKey with = new SecretKeySpec(bytes(keyLength), "AES");
        final Cipher encrypting = ours();
        final Cipher decrypting = ours();
        for (int number = 0; number < 3; number++) {
            final byte[] plain = bytes(length);
            final byte[] encrypted = record(encrypting, Cipher.ENCRYPT_MODE, with, number, plain);

            assertThat(encrypted).isEqualTo(expected(with, number, plain));
            assertThat(record(decrypting, Cipher.DECRYPT_MODE, with, number, encrypted))
                    .isEqualTo(plain);
        }
    }

    @Test
    void shouldFollowAChangeOfKeyOrDirection() throws GeneralSecurityException {
        final SecretKey other = new SecretKeySpec(bytes(32), "AES");
        final byte[] plain = bytes(20);
        final Cipher rekeyed = ours();
        final Cipher reversed = ours();
        record(rekeyed, Cipher.ENCRYPT_MODE, key, 1, plain);
        final byte[] encrypted = record(reversed, Cipher.ENCRYPT_MODE, key, 1, plain);

        assertThat(record(rekeyed, Cipher.ENCRYPT_MODE, other, 1, plain)).isEqualTo(expected(other, 1, plain));
        assertThat(record(reversed, Cipher.DECRYPT_MODE, key, 1, encrypted)).isEqualTo(plain);
    }

    @Test
    void shouldHandOverToTheJdkInTheMiddleOfAMessage() throws GeneralSecurityException {
        final byte[] plain = bytes(20);
        final Cipher cipher = ours();
        cipher.init(Cipher.ENCRYPT_MODE, key, nonce(1));
        cipher.updateAAD(header);
        assertThatThrownBy(() -> cipher.doFinal(ByteBuffer.wrap(plain), ByteBuffer.allocate(35)))
                .isInstanceOf(ShortBufferException.class);

        assertThat(cipher.doFinal(plain)).isEqualTo(expected(key, 1, plain));
    }

    @Test
    void shouldNeverEncryptTwiceWithOneNonce() throws GeneralSecurityException {
        final Cipher cipher = ours();
        record(cipher, Cipher.ENCRYPT_MODE, key, 1, bytes(20));

        assertThatThrownBy(() -> cipher.updateAAD(header)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> cipher.doFinal(bytes(1))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> cipher.init(Cipher.ENCRYPT_MODE, key, nonce(1)))
                .isInstanceOf(InvalidAlgorithmParameterException.class);
        assertThatThrownBy(() -> cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key.getEncoded(), "AES"), nonce(1)))
                .isInstanceOf(InvalidAlgorithmParameterException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 19, 35})
    void shouldRejectAForgedRecord(final int index) throws GeneralSecurityException {
        final byte[] forged = expected(key, 1, bytes(20));
        forged[index] ^= 1;

        assertThatThrownBy(() -> record(ours(), Cipher.DECRYPT_MODE, key, 1, forged))
                .isInstanceOf(AEADBadTagException.class);
    }

    /** A later JDK might call the cipher differently. Everything would still work, but allocate as much as before. */
    @Test
    void shouldMoreThanHalveWhatTlsAllocates() throws SSLException {
        final Authority authority = new Authority(directory);
        final Authority.Issued issued = authority.server();
        final SSLContext context = new TlsFiles(authority.ca(), issued.certificate(), issued.key()).read();
        final long withJdk = allocatedBy(context);

        TlsCiphers.install(CipherLibrary::best);

        assertThat(allocatedBy(context)).isLessThan(withJdk / 2);
    }

    private long allocatedBy(final SSLContext context) throws SSLException {
        final SSLEngine client = context.createSSLEngine();
        final SSLEngine server = context.createSSLEngine();
        client.setUseClientMode(true);
        server.setUseClientMode(false);
        final ByteBuffer text = ByteBuffer.wrap(bytes(100));
        final ByteBuffer wire = ByteBuffer.allocateDirect(1 << 15);
        final ByteBuffer received = ByteBuffer.allocate(1 << 15);
        for (int i = 0; i < RECORDS; i++) {
            pass(client, server, text, wire, received);
            pass(server, client, text, wire, received);
        }
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < RECORDS; i++) {
            pass(client, server, text, wire, received);
        }
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(received.flip()).isEqualTo(text.rewind());
        return allocated;
    }

    /** Passes one record, which may belong to the handshake. */
    private static void pass(
            final SSLEngine from,
            final SSLEngine to,
            final ByteBuffer text,
            final ByteBuffer wire,
            final ByteBuffer received)
            throws SSLException {
        from.wrap(text.rewind(), wire.clear());
        to.unwrap(wire.flip(), received.clear());
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }
}
