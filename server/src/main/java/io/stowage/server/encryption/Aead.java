package io.stowage.server.encryption;

/** AES-256-GCM with one key, and a counter as the nonce, as Noise specifies it. Not thread-safe. */
interface Aead {
    int TAG_LENGTH = 16;
    int NONCE_LENGTH = 12;

    /** The offset of the counter in the nonce. The bytes before it are zero. */
    int COUNTER_OFFSET = 4;

    /** Writes the ciphertext and the tag to {@code out}. A counter must never be repeated. */
    void encrypt(long counter, byte[] associated, byte[] in, int length, byte[] out);

    /** Writes the plaintext to {@code out}, and returns whether it is authentic. The length includes the tag. */
    boolean decrypt(long counter, byte[] associated, byte[] in, int length, byte[] out);
}
