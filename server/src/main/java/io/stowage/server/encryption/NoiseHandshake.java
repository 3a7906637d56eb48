package io.stowage.server.encryption;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Arrays;
import javax.crypto.KDF;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * One side of one handshake of the Noise Protocol Framework.
 *
 * <pre>
 *   NNpsk0:
 *     -&gt; psk, e
 *     &lt;- e, ee
 * </pre>
 */
final class NoiseHandshake {
    static final int KEY_LENGTH = 32;
    /** The length of a message without its payload. */
    static final int OVERHEAD = KEY_LENGTH + Aead.TAG_LENGTH;

    /** It is exactly as long as a hash, so it is neither padded nor hashed. */
    private static final String NAME = "Noise_NNpsk0_25519_AESGCM_SHA256";

    private static final byte[] BASE_POINT = Arrays.copyOf(new byte[] {9}, KEY_LENGTH);

    private final byte[] privateKey;
    private byte[] hash = NAME.getBytes(StandardCharsets.US_ASCII);
    private byte[] chainingKey = hash;
    private byte @Nullable [] remoteKey;
    private boolean hasWritten;

    /** Begins a handshake. The private key must be random, and used for no other. */
    NoiseHandshake(final byte[] prologue, final byte[] presharedKey, final byte[] privateKey) {
        this.privateKey = privateKey;
        mixHash(prologue);
        // MixKeyAndHash. Its third output is not needed, because the next token replaces that key.
        mixHash(mixKey(presharedKey));
    }

    /** Returns this side's message. Throws {@link InvalidKeyException} if the other side's key has a low order. */
    byte[] write(final byte[] payload) throws InvalidKeyException {
        final byte[] publicKey = x25519(BASE_POINT);
        mixHash(publicKey);
        byte[] key = mixKey(publicKey);
        if (remoteKey != null) {
            key = mixKey(x25519(remoteKey));
        }
        final byte[] encrypted = new byte[payload.length + Aead.TAG_LENGTH];
        new Aead(key).encrypt(0, hash, payload, payload.length, encrypted);
        mixHash(encrypted);
        hasWritten = true;
        return ByteBuffer.allocate(OVERHEAD + payload.length)
                .put(publicKey)
                .put(encrypted)
                .array();
    }

    /** Returns the payload of the other side's message. If that is not authentic, returns null and changes nothing. */
    byte @Nullable [] read(final byte[] message) {
        final byte[] hashBefore = hash;
        final byte[] chainingKeyBefore = chainingKey;
        final byte[] publicKey = Arrays.copyOf(message, KEY_LENGTH);
        final byte[] encrypted = Arrays.copyOfRange(message, KEY_LENGTH, message.length);
        final byte[] payload = new byte[message.length - OVERHEAD];
        try {
            mixHash(publicKey);
            byte[] key = mixKey(publicKey);
            if (hasWritten) {
                key = mixKey(x25519(publicKey));
            }
            if (new Aead(key).decrypt(0, hash, encrypted, encrypted.length, payload)) {
                mixHash(encrypted);
                remoteKey = publicKey;
                return payload;
            }
        } catch (final InvalidKeyException lowOrder) {
            // The same as a wrong tag.
        }
        hash = hashBefore;
        chainingKey = chainingKeyBefore;
        return null;
    }

    /** After both messages, returns the cipher for what the initiator sends, or for what the responder sends. */
    Aead split(final boolean isFromInitiator) {
        final int from = isFromInitiator ? 0 : KEY_LENGTH;
        return new Aead(Arrays.copyOfRange(hkdf(chainingKey, new byte[0], 2 * KEY_LENGTH), from, from + KEY_LENGTH));
    }

    static byte[] hkdf(final byte[] salt, final byte[] input, final int length) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addSalt(salt)
                            .addIKM(input)
                            .thenExpand(null, length));
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] mixKey(final byte[] input) {
        final byte[] output = hkdf(chainingKey, input, 2 * KEY_LENGTH);
        chainingKey = Arrays.copyOf(output, KEY_LENGTH);
        return Arrays.copyOfRange(output, KEY_LENGTH, output.length);
    }

    private void mixHash(final byte[] data) {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(hash);
            hash = digest.digest(data);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] x25519(final byte[] point) throws InvalidKeyException {
        final byte[] bigEndian = new byte[KEY_LENGTH];
        for (int i = 0; i < KEY_LENGTH; i++) {
            bigEndian[i] = point[KEY_LENGTH - 1 - i];
        }
        final BigInteger coordinate = new BigInteger(1, bigEndian).clearBit(255);
        try {
            final KeyFactory keys = KeyFactory.getInstance("X25519");
            final KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, privateKey)));
            agreement.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, coordinate)), true);
            return agreement.generateSecret();
        } catch (final InvalidKeyException lowOrder) {
            throw lowOrder;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
