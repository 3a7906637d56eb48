/**
 * Wire protocol code that clients and servers share: constants, addresses, checksums and authentication proofs, and
 * encoders for messages that several modules send.
 *
 * <p>Any module may depend on it. The generated SBE flyweights are in {@code io.stowage.codecs}.
 */
@NullMarked
package io.stowage.codecs.wire;

import org.jspecify.annotations.NullMarked;
