package io.stowage.server.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class AeadTest {
    @Test
    void shouldRejectEveryChangedOrMissingByteAndGoOn() {
        final byte[] key = new byte[32];
        final byte[] header = {1, 2, 3};
        final byte[] plain = new byte[40];
        Arrays.fill(plain, (byte) 7);
        final byte[] encrypted = new byte[plain.length + Aead.TAG_LENGTH];
        new Aead(key).encrypt(7, header, plain, plain.length, encrypted);
        final Aead cipher = new Aead(key);
        final byte[] out = new byte[plain.length];

        for (int i = 0; i < encrypted.length; i++) {
            final byte[] forged = encrypted.clone();
            forged[i] ^= 1;
            assertThat(cipher.decrypt(7, header, forged, forged.length, out)).isFalse();
            assertThat(cipher.decrypt(7, header, encrypted, i, out)).isFalse();
        }
        assertThat(cipher.decrypt(8, header, encrypted, encrypted.length, out)).isFalse();
        assertThat(cipher.decrypt(7, new byte[3], encrypted, encrypted.length, out))
                .isFalse();

        assertThat(out).containsOnly(0);
        assertThat(cipher.decrypt(7, header, encrypted, encrypted.length, out)).isTrue();
        assertThat(out).isEqualTo(plain);
    }
}
