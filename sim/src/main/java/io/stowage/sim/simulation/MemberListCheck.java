package io.stowage.sim.simulation;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks S7 for member lists: the engine accepts a newer list or a repeat of the current one, and refuses an older list
 * or a different one of the same generation.
 */
final class MemberListCheck {
    private long generation;
    private Map<Integer, String> hosts = Map.of();

    /** Checks the engine's reply if the command is {@code SetMemberList}. */
    void onAnswered(final byte[] frame, final byte[] reply) {
        if (Replied.templateId(frame) != SetMemberListDecoder.TEMPLATE_ID) {
            return;
        }
        final SetMemberListDecoder list =
                new SetMemberListDecoder().wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder());
        final long told = list.generation();
        final Map<Integer, String> toldHosts = new TreeMap<>();
        list.members().forEach(member -> toldHosts.put(member.member(), member.host()));
        final boolean mayBeTaken = told > generation || (told == generation && toldHosts.equals(hosts));
        if (mayBeTaken != Replied.isOk(reply)) {
            throw new InvariantBroken(
                    "S7",
                    "member list of generation " + told + " " + toldHosts + " after that of generation " + generation
                            + " "
                            + hosts + ": expected " + (mayBeTaken ? "it to be taken" : "a refusal") + ", found "
                            + Replied.result(reply));
        }
        if (mayBeTaken) {
            generation = told;
            hosts = toldHosts;
        }
    }

    /** Forgets the member list, after the server has lost its state. */
    void forgetAll() {
        generation = 0;
        hosts = Map.of();
    }
}
