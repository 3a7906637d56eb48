package io.stowage.server.encryption;

import io.stowage.probe.linux.NativeAesGcm;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Where the cipher for records comes from. Both give the same bytes, so members need not agree on one. */
enum CipherLibrary {
    JDK,
    OPENSSL;

    /** Loading OpenSSL takes time, so it happens on first use. */
    private static final class Best {
        static final CipherLibrary LIBRARY = choose();
    }

    /** Returns OpenSSL if the system has one that works. */
    static CipherLibrary best() {
        return Best.LIBRARY;
    }

    Aead newCipher(final byte[] key) {
        return this == JDK ? new JdkAead(key) : new OpenSslAead(key);
    }

    private static CipherLibrary choose() {
        final String missing = NativeAesGcm.obstacle();
        final String obstacle = missing == null ? selfTest(OpenSslAead::new) : missing;
        if (obstacle == null) {
            return OPENSSL;
        }
        LoggerFactory.getLogger(CipherLibrary.class)
                .info(
                        "the JDK encrypts, because OpenSSL cannot be used ({}); that causes more garbage collections",
                        obstacle);
        return JDK;
    }

    /** Compares a cipher with the JDK's, and returns its fault or null. The system's configuration may disable it. */
    static @Nullable String selfTest(final Function<byte[], Aead> ciphers) {
        final byte[] key = new byte[NativeAesGcm.KEY_LENGTH];
        final byte[] associated = {1};
        final byte[] plain = {2, 3, 4};
        final byte[] expected = new byte[plain.length + Aead.TAG_LENGTH];
        final byte[] encrypted = new byte[expected.length];
        final byte[] decrypted = new byte[plain.length];
        new JdkAead(key).encrypt(1, associated, plain, plain.length, expected);
        try {
            final Aead cipher = ciphers.apply(key);
            cipher.encrypt(1, associated, plain, plain.length, encrypted);
            final boolean isCorrect = Arrays.equals(encrypted, expected)
                    && !cipher.decrypt(2, associated, expected, expected.length, decrypted)
                    && cipher.decrypt(1, associated, expected, expected.length, decrypted)
                    && Arrays.equals(decrypted, plain);
            return isCorrect ? null : "its results differ from the JDK's";
        } catch (final IllegalStateException refused) {
            return String.valueOf(refused.getMessage());
        }
    }
}
