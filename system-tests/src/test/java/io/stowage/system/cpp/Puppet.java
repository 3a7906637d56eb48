package io.stowage.system.cpp;

/**
 * A language-neutral interface through which a test drives a Java or C++ client that has no transport and no
 * application logic. Each call or callback is a name with numeric arguments; {@code cpp/test/puppet.cpp} and
 * {@code chunk_puppet.cpp} list them. A segment is four numbers: chunk, space class, bytes, space version.
 */
@FunctionalInterface
interface Puppet {
    /** The result codes of a call that sent nothing, numbered as in the C++ {@code Offer::Result}. */
    long NOT_READY = -1;

    long BACK_PRESSURED = -2;
    long TOO_MANY_IN_FLIGHT = -3;
    long TOO_LONG = -4;
    long VERSION_ENDED = -5;
    long STOPPED = -6;

    /** The result of a call that threw because the ledger does not hold the given segments. */
    long NOT_HELD = -99;

    long[] call(String name, long... numbers);
}
