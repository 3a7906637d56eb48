package io.stowage.codecs.wire;

import io.stowage.codecs.RemoveEmDecoder;

/** What the number of a message tells: the schema keeps a range for each kind. Allocates nothing. */
public final class Templates {
    private static final int FIRST_COMMAND = 20;
    private static final int FIRST_ABOUT_SPACE = 50;
    private static final int FIRST_OF_CONTROL = 80;
    private static final int FIRST_OF_MEMBERS = 140;
    private static final int FIRST_QUERY = 150;
    private static final int FIRST_REPLY = 200;
    private static final int FIRST_EVENT = 300;
    private static final int FIRST_HOST_ENTRY = 400;

    private Templates() {}

    /** Whether it changes the state: true for what clients send and the log keeps. */
    public static boolean isCommand(final int templateId) {
        return templateId >= FIRST_COMMAND && templateId < FIRST_OF_MEMBERS;
    }

    /** Whether it is a command of extent managers: true for what they alone send, or somebody who acts for one. */
    public static boolean isOfExtentManagers(final int templateId) {
        return templateId >= FIRST_ABOUT_SPACE
                && templateId < FIRST_OF_CONTROL
                && templateId != RemoveEmDecoder.TEMPLATE_ID;
    }

    /** Whether it only asks: true for what is answered from the state and not kept. */
    public static boolean isQuery(final int templateId) {
        return templateId >= FIRST_QUERY && templateId < FIRST_REPLY;
    }

    /** Whether it answers a command or a query: false for events, too. */
    public static boolean isReply(final int templateId) {
        return templateId >= FIRST_REPLY && templateId < FIRST_EVENT;
    }

    /** Whether the server sends it unasked. */
    public static boolean isEvent(final int templateId) {
        return templateId >= FIRST_EVENT && templateId < FIRST_HOST_ENTRY;
    }

    /** Whether the host itself writes it into the log: true for entries that no client sends. */
    public static boolean isHostEntry(final int templateId) {
        return templateId >= FIRST_HOST_ENTRY;
    }
}
