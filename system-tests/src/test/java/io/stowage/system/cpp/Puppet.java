package io.stowage.system.cpp;

/**
 * An extent manager without a transport and without a will, in Java or in C++. Calls and callbacks are a word and numbers; {@code cpp/test/puppet.cpp}
 * has them all. A segment is four numbers: chunk, space class, bytes, space version.
 */
@FunctionalInterface
interface Puppet {
    /** Of a call that sent nothing, as {@code Offer::Result} numbers them. */
    long NOT_READY = -1;

    long BACK_PRESSURED = -2;
    long TOO_MANY_IN_FLIGHT = -3;
    long TOO_LONG = -4;
    long VERSION_ENDED = -5;
    long STOPPED = -6;

    /** The call has thrown, for the ledger does not hold that. */
    long NOT_HELD = -99;

    long[] call(String word, long... numbers);
}
