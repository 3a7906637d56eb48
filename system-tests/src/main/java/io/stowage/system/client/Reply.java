package io.stowage.system.client;

import io.stowage.system.history.Operation.Outcome;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How a request ended, and which member it went to. */
record Reply(Outcome outcome, int member, JsonNode body) {
    static Reply of(final int member, final JsonNode body) {
        final Outcome outcome = switch (body.path("result").asString()) {
            case "OK", "PARTIAL", "NO_SPACE", "NO_DOMAIN" -> Outcome.ACKNOWLEDGED;
            case "OUTCOME_UNKNOWN" -> Outcome.ABANDONED;
            default -> Outcome.REFUSED;
        };
        return new Reply(outcome, member, body);
    }

    static Reply missing(final int member, final boolean wasSent, final Exception failure) {
        return new Reply(
                wasSent ? Outcome.ABANDONED : Outcome.REFUSED,
                member,
                JsonMapper.shared().createObjectNode().put("message", failure.toString()));
    }

    boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }
}
