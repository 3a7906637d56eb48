package io.stowage.client.blocking;

import io.stowage.client.OperatorClient;
import io.stowage.client.frame.FrameReader;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.IpAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What an operator can ask about recovery and what steers it. Servers of version 0.1 know nothing of this: the answers are empty. */
abstract sealed class RecoveryQueries extends BlockingQueries permits BlockingOperator {
    private final BlockingCalls calls;
    private final OperatorClient client;

    RecoveryQueries(final BlockingCalls calls) {
        super(calls);
        this.calls = calls;
        client = calls.client();
    }

    /**
     * What is missing, running and waiting.
     *
     * @return one entry an extent manager, in the order of their ids.
     */
    public List<RecoveryRow> recovery() {
        return ems(row -> row.repositions() == EmsReplyDecoder.RowsDecoder.repositionsNullValue()
                ? null
                : new RecoveryRow(
                        (int) row.em(),
                        (int) row.repositions(),
                        row.missingAtRisk(),
                        row.missingOneLeft(),
                        row.missingMoreLeft(),
                        row.waitingForSlot(),
                        row.waitingForSpace(),
                        row.slotsNeeded(),
                        (int) row.sinks(),
                        (int) row.elevates()));
    }

    /**
     * What the server steers repositions by.
     *
     * @return as of now.
     */
    public SteeringStatus steering() {
        query(client::queryStatus, StatusReplyDecoder.TEMPLATE_ID);
        final StatusReplyDecoder s = new StatusReplyDecoder().wrapAndApplyHeader(calls.reply(), 0, messageHeader());
        return s.repositions() == StatusReplyDecoder.repositionsNullValue()
                ? SteeringStatus.NONE
                : new SteeringStatus(
                        (int) s.repositions(),
                        s.repositionMs(),
                        (int) s.poorNodes(),
                        (int) s.nodesBehindUplinks(),
                        s.enabledCapabilities(),
                        s.heldCapabilities(),
                        s.enabledEmCapabilities(),
                        s.heldEmCapabilities());
    }

    /**
     * Slots that repositions hold.
     *
     * @return by chunk id.
     */
    public Map<Integer, Integer> slots() {
        final Map<Integer, Integer> byChunk = new TreeMap<>();
        chunks(row -> {
            if (row.slots() != ChunksReplyDecoder.RowsDecoder.slotsNullValue()) {
                byChunk.put((int) row.chunk(), (int) row.slots());
            }
            return null;
        });
        return byChunk;
    }

    /**
     * What extent managers can do.
     *
     * @return bits by id.
     */
    public Map<Integer, Long> emCapabilities() {
        final Map<Integer, Long> byEm = new TreeMap<>();
        ems(row -> {
            if (row.capabilities() != EmsReplyDecoder.RowsDecoder.capabilitiesNullValue()) {
                byEm.put((int) row.em(), row.capabilities());
            }
            return null;
        });
        return byEm;
    }

    /**
     * Nodes that the node of a chunk probes.
     *
     * @param chunk id.
     * @return those that answer.
     */
    public List<PeerRow> peers(final int chunk) {
        query(() -> client.findPeers(chunk), FindPeersReplyDecoder.TEMPLATE_ID);
        final FindPeersReplyDecoder reply =
                new FindPeersReplyDecoder().wrapAndApplyHeader(calls.reply(), 0, messageHeader());
        final List<PeerRow> rows = new ArrayList<>();
        for (final FindPeersReplyDecoder.PeersDecoder row : reply.peers()) {
            rows.add(new PeerRow(
                    (int) row.chunk(),
                    IpAddresses.format(row.ip().high(), row.ip().low()),
                    row.port(),
                    row.complained() == BooleanType.TRUE,
                    row.complains() == BooleanType.TRUE));
        }
        return rows;
    }

    /**
     * Disks that are gone, and registrations and reports that are refused.
     *
     * @return the newest 128 at most; none from a server before version 0.3.
     */
    public List<TroubleRow> troubles() {
        final FrameReader answer = calls.call(client::queryTroubles);
        final Outcome outcome = outcome(answer);
        if (outcome.reason() == Reason.UNKNOWN_TEMPLATE) {
            return List.of();
        }
        outcome.orThrow();
        final List<TroubleRow> rows = new ArrayList<>();
        for (final var row : new TroublesReplyDecoder()
                .wrapAndApplyHeader(calls.reply(), 0, messageHeader())
                .rows()) {
            rows.add(new TroubleRow(
                    row.kind(),
                    (int) row.subject(),
                    row.reason(),
                    row.expected(),
                    row.found(),
                    row.kind() != TroubleKind.REGISTRATION_REFUSED
                            ? ""
                            : IpAddresses.format(row.ip().high(), row.ip().low()),
                    row.port(),
                    row.text()));
        }
        return rows;
    }
}
