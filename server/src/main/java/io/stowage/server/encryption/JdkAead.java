package io.stowage.server.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The JDK's cipher, which allocates about a kilobyte for each message. */
final class JdkAead implements Aead {
    private final SecretKeySpec key;
    private final Cipher cipher;
    private final ByteBuffer nonce = ByteBuffer.allocate(NONCE_LENGTH);

    JdkAead(final byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void encrypt(
            final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        try {
            begin(Cipher.ENCRYPT_MODE, counter, associated);
            cipher.doFinal(in, 0, length, out, 0);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean decrypt(
            final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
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
