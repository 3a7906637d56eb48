package io.stowage.server.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.InvalidKeyException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The expected bytes are the test vector of Cacophony, another implementation of Noise, which is in the public domain. */
class NoiseHandshakeTest {
    private final NoiseHandshake initiator = side("893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a");
    private final NoiseHandshake responder = side("bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b");

    @Test
    void shouldMatchThePublishedVectorDespiteForgedMessages() throws InvalidKeyException {
        exchange(
                initiator,
                responder,
                "4c756477696720766f6e204d69736573",
                "ca35def5ae56cec33dc2036731ab14896bc4c75dbb07a61f879f8e3afa4c7944"
                        + "7c37a89fc17813788d30df2d59501d6066f5f8aecc3406bbd9829f2d24a531b1");
        exchange(
                responder,
                initiator,
                "4d757272617920526f746862617264",
                "95ebc60d2b1fa672c1f46a8aa265ef51bfe38e7ccb39ec5be34069f144808843"
                        + "2f29d79368ef9de4e1ae7a362fb05bf0ad668e026bf5714554497b3a720461");

        assertEncrypts(
                initiator.split(true),
                0,
                "462e20412e20486179656b",
                "7c01e898a6201f36aecee532e29cd0b7f8ffa29d3366ad0dce39a6");
        assertEncrypts(
                responder.split(false),
                0,
                "4361726c204d656e676572",
                "a9ff535aace3db6a1da1a7fb00fe2de2622bb373abad9fb42c00e0");
        assertEncrypts(
                initiator.split(true),
                1,
                "4a65616e2d426170746973746520536179",
                "6cfc49a3e65472edc2d0152abe5ce950170a8a47c959f30bd48b5f0aacf29adbfd");
    }

    private static void exchange(
            final NoiseHandshake from, final NoiseHandshake to, final String payload, final String expected)
            throws InvalidKeyException {
        final byte[] message = from.write(hex(payload));
        assertThat(message).isEqualTo(hex(expected));
        assertThat(to.read(new byte[message.length])).as("a key of low order").isNull();
        assertThat(to.read(Arrays.copyOf(message, message.length - 1))).isNull();
        assertThat(to.read(message)).isEqualTo(hex(payload));
    }

    private static void assertEncrypts(
            final Aead cipher, final long counter, final String plain, final String expected) {
        final byte[] out = new byte[expected.length() / 2];
        cipher.encrypt(counter, new byte[0], hex(plain), plain.length() / 2, out);
        assertThat(out).isEqualTo(hex(expected));
    }

    private static NoiseHandshake side(final String privateKey) {
        return new NoiseHandshake(
                hex("4a6f686e2047616c74"),
                hex("54686973206973206d7920417573747269616e20706572737065637469766521"),
                hex(privateKey));
    }

    private static byte[] hex(final String text) {
        return HexFormat.of().parseHex(text);
    }
}
