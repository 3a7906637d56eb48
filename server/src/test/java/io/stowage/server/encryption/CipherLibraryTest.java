package io.stowage.server.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.management.ThreadMXBean;
import io.stowage.probe.linux.NativeAesGcm;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that OpenSSL's cipher and the JDK's are interchangeable. */
class CipherLibraryTest {
    private final Random random = new Random(42);
    private final byte[] key = bytes(NativeAesGcm.KEY_LENGTH);
    private final byte[] header = bytes(EnvelopeLayout.HEADER_LENGTH);

    @BeforeEach
    @SuppressWarnings("restricted")
    void requireOpenSsl() {
        // Only a missing library skips the tests, not a binding that fails to link to it.
        assumeThat(catchThrowable(() -> SymbolLookup.libraryLookup("libcrypto.so.3", Arena.global())))
                .isNull();
        assertThat(NativeAesGcm.obstacle()).isNull();
    }

    private byte[] bytes(final int length) {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private byte[] encrypt(final Aead cipher, final long counter, final byte[] plain) {
        final byte[] out = new byte[plain.length + Aead.TAG_LENGTH];
        cipher.encrypt(counter, header, plain, plain.length, out);
        return out;
    }

    @Test
    void shouldPreferOpenSsl() {
        assertThat(CipherLibrary.best()).isEqualTo(CipherLibrary.OPENSSL);
    }

    @Test
    void shouldChangeTheLibraryOfAKeyInUse() {
        final AtomicReference<CipherLibrary> chosen = new AtomicReference<>(CipherLibrary.JDK);
        final Aead switching = new SwitchingAead(key, chosen::get);
        final Aead jdk = CipherLibrary.JDK.newCipher(key);
        final byte[] plain = bytes(40);

        assertThat(encrypt(switching, 1, plain)).isEqualTo(encrypt(jdk, 1, plain));
        chosen.set(CipherLibrary.OPENSSL);
        assertThat(encrypt(switching, 2, plain)).isEqualTo(encrypt(jdk, 2, plain));
    }

    @Test
    void shouldRejectALibraryThatFailsOrGivesOtherResults() {
        assertThat(CipherLibrary.selfTest(_ -> new OpenSslAead(key))).contains("differ");
        assertThat(CipherLibrary.selfTest(_ -> {
                    throw new IllegalStateException("no such cipher");
                }))
                .isEqualTo("no such cipher");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 15, 16, 17, 96, 1_376, NativeAesGcm.MAX_LENGTH})
    void shouldGiveTheSameBytes(final int length) {
        final Aead jdk = CipherLibrary.JDK.newCipher(key);
        final Aead openSsl = CipherLibrary.OPENSSL.newCipher(key);
        for (final long counter : new long[] {0, 1, 1L << 40, -1}) {
            final byte[] plain = bytes(length);
            final byte[] encrypted = encrypt(jdk, counter, plain);
            final byte[] decrypted = new byte[length];

            assertThat(encrypt(openSsl, counter, plain)).isEqualTo(encrypted);
            assertThat(openSsl.decrypt(counter, header, encrypted, encrypted.length, decrypted))
                    .isTrue();
            assertThat(decrypted).isEqualTo(plain);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldRejectEveryChangedOrMissingByteAndGoOn(final CipherLibrary library) {
        final byte[] encrypted = encrypt(CipherLibrary.JDK.newCipher(key), 7, bytes(40));
        final Aead cipher = library.newCipher(key);
        final byte[] out = new byte[40];

        for (int i = 0; i < encrypted.length; i++) {
            final byte[] forged = encrypted.clone();
            forged[i] ^= 1;
            assertThat(cipher.decrypt(7, header, forged, forged.length, out)).isFalse();
            assertThat(cipher.decrypt(7, header, encrypted, i, out)).isFalse();
        }
        assertThat(cipher.decrypt(8, header, encrypted, encrypted.length, out)).isFalse();
        assertThat(cipher.decrypt(7, bytes(header.length), encrypted, encrypted.length, out))
                .isFalse();

        assertThat(out).containsOnly(0);
        assertThat(cipher.decrypt(7, header, encrypted, encrypted.length, out)).isTrue();
    }

    @Test
    void shouldKeepWrongLengthsFromTheLibrary() {
        final Aead cipher = CipherLibrary.OPENSSL.newCipher(key);
        final byte[] large = new byte[2 * NativeAesGcm.MAX_LENGTH];

        assertThatThrownBy(() -> cipher.encrypt(0, header, large, NativeAesGcm.MAX_LENGTH + 1, large))
                .isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> cipher.encrypt(0, large, large, 1, large))
                .isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> CipherLibrary.OPENSSL.newCipher(Arrays.copyOf(key, 16)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldAllocateNothingForAMessage() {
        final int messages = 5_000;
        final AtomicReference<CipherLibrary> chosen = new AtomicReference<>(CipherLibrary.JDK);
        final Aead cipher = new SwitchingAead(key, chosen::get);
        chosen.set(CipherLibrary.OPENSSL);
        exchange(cipher, messages);
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();

        exchange(cipher, messages);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(messages);
    }

    private void exchange(final Aead cipher, final int messages) {
        final byte[] plain = new byte[100];
        final byte[] encrypted = new byte[plain.length + Aead.TAG_LENGTH];
        for (int i = 0; i < messages; i++) {
            cipher.encrypt(i, header, plain, plain.length, encrypted);
            cipher.decrypt(i, header, encrypted, encrypted.length, plain);
        }
    }

    @ParameterizedTest
    @CsvSource({"JDK, JDK", "JDK, OPENSSL", "OPENSSL, JDK"})
    void shouldLinkMembersWithEitherLibrary(final CipherLibrary sender, final CipherLibrary receiver) {
        final TestLink link = new TestLink();
        link.senderCiphers = sender;
        link.receiverCiphers = receiver;

        link.send("starts the handshake");
        link.flush();

        assertThat(link.works()).isTrue();
        link.reply("back");
        link.flush();
        assertThat(link.delivered).contains("back");
    }
}
