package io.stowage.client.blocking.internal;

import io.stowage.codecs.Reason;
import io.stowage.codecs.TroubleKind;

/**
 * A fault that needs an operator's attention, because the affected chunk, extent manager or server cannot resolve it.
 *
 * @param kind the kind of fault, which determines the meaning of the other components.
 * @param subject the id of the affected chunk, extent manager, node or member.
 * @param reason the reason, if the fault is a refusal.
 * @param expected a limit or expected value; its meaning depends on the kind and reason.
 * @param found the value found; its meaning depends on the kind and reason.
 * @param ip the source address of a refused registration; otherwise empty.
 * @param port the port of a refused registration, if known; otherwise 0.
 * @param text details such as the daemon's unfiltered description of a missing disk, or the address of a client whose
 *     secret was refused; may be empty.
 */
public record TroubleRow(
        TroubleKind kind, int subject, Reason reason, long expected, long found, String ip, int port, String text) {}
