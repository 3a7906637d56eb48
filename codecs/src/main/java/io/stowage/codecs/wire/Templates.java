package io.stowage.codecs.wire;

import io.stowage.codecs.RemoveEmDecoder;

/**
 * Classifies messages by their SBE template id; the schema reserves a range of ids for each kind. Does not allocate.
 */
public final class Templates {
    private static final int FIRST_COMMAND = 20;
    private static final int FIRST_SPACE_COMMAND = 50;
    private static final int FIRST_CONTROL_COMMAND = 80;
    private static final int FIRST_MEMBER_MESSAGE = 140;
    private static final int FIRST_QUERY = 150;
    private static final int FIRST_REPLY = 200;
    private static final int FIRST_EVENT = 300;
    private static final int FIRST_HOST_ENTRY = 400;

    private Templates() {}

    /** Returns whether a message is a client command, which changes the state and is written to the log. */
    public static boolean isCommand(final int templateId) {
        return templateId >= FIRST_COMMAND && templateId < FIRST_MEMBER_MESSAGE;
    }

    /** Returns whether a message is a command that only an extent manager sends, or an operator on its behalf. */
    public static boolean isOfExtentManagers(final int templateId) {
        return templateId >= FIRST_SPACE_COMMAND
                && templateId < FIRST_CONTROL_COMMAND
                && templateId != RemoveEmDecoder.TEMPLATE_ID;
    }

    /** Returns whether a message is a query, which only reads the state and is not journaled. */
    public static boolean isQuery(final int templateId) {
        return templateId >= FIRST_QUERY && templateId < FIRST_REPLY;
    }

    /** Returns whether a message is a reply to a command or query. Events are not replies. */
    public static boolean isReply(final int templateId) {
        return templateId >= FIRST_REPLY && templateId < FIRST_EVENT;
    }

    /** Returns whether a message is an event, which the server sends without a request. */
    public static boolean isEvent(final int templateId) {
        return templateId >= FIRST_EVENT && templateId < FIRST_HOST_ENTRY;
    }

    /** Returns whether a message is a log entry that the server itself writes and no client sends. */
    public static boolean isHostEntry(final int templateId) {
        return templateId >= FIRST_HOST_ENTRY;
    }
}
