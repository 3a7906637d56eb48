package io.stowage.agent;

import java.io.Serial;

/** The agent cannot use its settings, directories or state file. The message is one line that names cause and remedy. */
final class AgentException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    AgentException(final String message) {
        super(message);
    }

    AgentException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
