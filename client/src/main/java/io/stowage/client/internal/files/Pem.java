package io.stowage.client.internal.files;

import io.stowage.client.StowageException;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.SmallFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Reads certificates and private keys from PEM files, as written by OpenSSL, certbot and cert-manager. */
@SuppressWarnings("doclint:missing")
public final class Pem {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END ", Pattern.DOTALL);
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");
    private static final byte SEQUENCE = 0x30;
    private static final byte OCTET_STRING = 0x04;
    private static final byte[] VERSION_ZERO = {0x02, 0x01, 0x00};

    private record Block(String label, String text) {
        byte[] bytes() {
            return Base64.getMimeDecoder().decode(text);
        }
    }

    private Pem() {}

    /** Reads all certificates of a file, in order. Throws if there is none. */
    public static List<X509Certificate> certificates(final Path file) {
        final String text = text(file, "x509");
        final List<X509Certificate> found = new ArrayList<>();
        try {
            final CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (final Block block : blocks(text)) {
                if (block.label().equals("CERTIFICATE")) {
                    found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
                }
            }
        } catch (final CertificateException | IllegalArgumentException damaged) {
            throw new StowageException("a certificate in " + file + " is damaged; copy the file again");
        }
        if (found.isEmpty()) {
            throw new StowageException(file + " contains no certificate; " + explainMissing(text, "CERTIFICATE"));
        }
        return found;
    }

    /**
     * Reads the first private key of a file. It must be unencrypted and use the same algorithm as the given public key.
     */
    public static PrivateKey key(final Path file, final PublicKey certified) {
        final String text = text(file, "pkey");
        final Block block = blocks(text).stream()
                .filter(each -> each.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new StowageException(
                        file + " contains no private key; " + explainMissing(text, "PRIVATE KEY")));
        if (block.label().startsWith("ENCRYPTED") || block.text().contains("ENCRYPTED")) {
            throw new StowageException(
                    "the key in " + file + " has a passphrase; remove it with 'openssl pkey -in FILE -out NEW'");
        }
        try {
            final byte[] key = block.label().equals("PRIVATE KEY") ? block.bytes() : pkcs8(block.bytes(), certified);
            return KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(key));
        } catch (final GeneralSecurityException | IllegalArgumentException other) {
            throw new StowageException("the key in " + file + " is damaged, or is not the " + certified.getAlgorithm()
                    + " key of the certificate");
        }
    }

    /**
     * Converts a key in a legacy format (RSA PRIVATE KEY, EC PRIVATE KEY) to PKCS #8. Those formats lack only the
     * algorithm identifier, which is copied from the start of the public key.
     */
    private static byte[] pkcs8(final byte[] bare, final PublicKey certified) {
        final byte[] info = certified.getEncoded();
        final int start = 2 + (info[1] < 0 ? info[1] & 0x7F : 0);
        final byte[] algorithm = Arrays.copyOfRange(info, start, start + 2 + info[start + 1]);
        return der(SEQUENCE, VERSION_ZERO, algorithm, der(OCTET_STRING, bare));
    }

    private static byte[] der(final byte tag, final byte[]... parts) {
        final int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        final int lengthBytes = length < 0x80 ? 0 : length < 0x100 ? 1 : 2;
        final ByteBuffer value = ByteBuffer.allocate(2 + lengthBytes + length).put(tag);
        switch (lengthBytes) {
            case 0 -> value.put((byte) length);
            case 1 -> value.put((byte) 0x81).put((byte) length);
            default -> value.put((byte) 0x82).putShort((short) length);
        }
        Arrays.stream(parts).forEach(value::put);
        return value.array();
    }

    /** Explains why a text has no block with the wanted label. */
    private static String explainMissing(final String text, final String wanted) {
        final List<String> labels = BEGIN.matcher(text)
                .results()
                .map(begin -> begin.group(1))
                .distinct()
                .toList();
        for (final String label : labels) {
            if (!text.contains("-----END " + label)) {
                return "the line -----END " + label + "----- is missing, so copy the whole file again";
            }
        }
        final String expected = "expected one that begins with -----BEGIN " + wanted + "-----"
                + (labels.isEmpty() ? "" : ", found " + String.join(", ", labels));
        if (wanted.equals("CERTIFICATE") && labels.contains("PKCS7")) {
            return expected + "; convert it with 'openssl pkcs7 -print_certs -in FILE -out NEW'";
        }
        // A TRUSTED CERTIFICATE is not read, because the restrictions that it may carry would be ignored.
        return labels.contains("TRUSTED " + wanted)
                ? expected + "; convert it with 'openssl x509 -in FILE -out NEW'"
                : expected;
    }

    private static List<Block> blocks(final String text) {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Block(block.group(1), block.group(2)))
                .toList();
    }

    /** Reads a file. {@code converter} is the OpenSSL command to suggest if it is binary. */
    private static String text(final Path file, final String converter) {
        try {
            return SmallFiles.readCredentials(file);
        } catch (final NoSuchFileException missing) {
            throw new StowageException(
                    "there is no file " + file + "; docs/operating/security.md explains how to create certificates");
        } catch (final AccessDeniedException forbidden) {
            throw new StowageException(file + " is not readable by this user");
        } catch (final IOException unreadable) {
            throw new StowageException(
                    isDer(file)
                            ? file + " is binary, not PEM; convert DER with 'openssl " + converter
                                    + " -inform DER -in FILE -out NEW', or PKCS #12 with 'openssl pkcs12 -nodes -in FILE -out NEW'"
                            : file + " cannot be read as a PEM file: " + FileErrors.describe(unreadable, file));
        }
    }

    private static boolean isDer(final Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.read() == SEQUENCE;
        } catch (final IOException unreadable) {
            return false;
        }
    }
}
