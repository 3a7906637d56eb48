package io.stowage.server.encryption;

import io.stowage.probe.linux.NativeAesGcm;
import java.nio.ByteBuffer;

/** The cipher of the system's OpenSSL, which allocates nothing for a message. */
final class OpenSslAead implements Aead {
    private final NativeAesGcm cipher;
    private final ByteBuffer nonce = ByteBuffer.allocate(NONCE_LENGTH);

    OpenSslAead(final byte[] key) {
        cipher = new NativeAesGcm(key);
    }

    @Override
    public void encrypt(
            final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        cipher.encrypt(nonceOf(counter), associated, in, length, out);
    }

    @Override
    public boolean decrypt(
            final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        return cipher.decrypt(nonceOf(counter), associated, in, length, out);
    }

    private byte[] nonceOf(final long counter) {
        return nonce.putLong(COUNTER_OFFSET, counter).array();
    }
}
