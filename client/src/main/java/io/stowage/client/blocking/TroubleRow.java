package io.stowage.client.blocking;

import io.stowage.codecs.Reason;
import io.stowage.codecs.TroubleKind;

/**
 * What a chunk or an extent manager cannot settle by itself.
 *
 * @param kind     of trouble.
 * @param subject  id of the chunk or extent manager.
 * @param reason   of a refusal.
 * @param expected figure of the reason.
 * @param found    figure of the reason.
 * @param ip       where a refused registration came from; else empty.
 * @param port     of a refused registration, where it was told; else 0.
 * @param text     what the daemon says of a disk that is gone, as it came; the address of a client whose secret is refused; else empty.
 */
public record TroubleRow(
        TroubleKind kind, int subject, Reason reason, long expected, long found, String ip, int port, String text) {}
