package io.stowage.server.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256-GCM with one key, and a counter as the nonce, as Noise specifies it. Not thread-safe. */
final class Aead {
    static final int TAG_LENGTH = 16;
    private static final int NONCE_LENGTH = 12;

    /** The offset of the counter in the nonce. The bytes before it are zero. */
    private static final int COUNTER_OFFSET = 4;

    private final SecretKeySpec key;
    private final Cipher cipher;
    private final ByteBuffer nonce = ByteBuffer.allocate(NONCE_LENGTH);

    Aead(final byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes the ciphertext and the tag to {@code out}. A counter must never be repeated. */
    void encrypt(final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        try {
            begin(Cipher.ENCRYPT_MODE, counter, associated);
            cipher.doFinal(in, 0, length, out, 0);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes the plaintext to {@code out}, and returns whether it is authentic. The length includes the tag. */
    boolean decrypt(final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        try {
            begin(Cipher.DECRYPT_MODE, counter, associated);
            cipher.doFinal(in, 0, length, out, 0);
            return true;
        } catch (final AEADBadTagException forged) {
            return false;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void begin(final int mode, final long counter, final byte[] associated) throws GeneralSecurityException {
        cipher.init(
                mode,
                key,
                new GCMParameterSpec(
                        TAG_LENGTH * Byte.SIZE,
                        nonce.putLong(COUNTER_OFFSET, counter).array()));
        cipher.updateAAD(associated);
    }
}
